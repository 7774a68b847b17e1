"""Makes the calls of call.mjs with Resend's SDK for Python: a line of JSON in, a line out."""

import json
import re
import sys

import resend

assert resend.api_url.startswith("http://127.0.0.1:")

GROUPS = {"emails": resend.Emails, "batch": resend.Batch, "domains": resend.Domains}
RENAMED = {"replyTo", "scheduledAt", "contentType", "contentId", "idempotencyKey", "batchValidation"}


def in_pythons_form(members):
    if "bytes" in members:
        return members["bytes"]
    return {re.sub("([A-Z])", r"_\1", name).lower() if name in RENAMED else name: value for name, value in members.items()}


for line in sys.stdin:
    call = json.loads(line, object_hook=in_pythons_form)
    group, name = call["method"].split(".")
    try:
        data = getattr(GROUPS[group], name)(*call["args"])
        answer = {"data": {name: value for name, value in data.items() if name != "http_headers"}, "error": None}
    except resend.exceptions.ResendError as error:
        answer = {"data": None, "error": {"statusCode": error.code, "name": error.error_type, "message": error.message}}
    print(json.dumps(answer), flush=True)
