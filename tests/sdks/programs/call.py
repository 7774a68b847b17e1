"""Makes the calls of ../programs.ts with Django and Anymail: it sends, and hands events to the tracking webhook's view."""

import json
import sys
from base64 import b64decode
from os import environ

from django.conf import settings

assert environ["RESEND_BASE_URL"].startswith("http://127.0.0.1:")
settings.configure(
    EMAIL_BACKEND="anymail.backends.resend.EmailBackend",
    ANYMAIL={"RESEND_API_URL": environ["RESEND_BASE_URL"], "RESEND_API_KEY": environ["RESEND_API_KEY"], "RESEND_SIGNING_SECRET": environ["WEBHOOK_SECRET"]},
)

from anymail.message import AnymailMessage
from anymail.signals import tracking
from anymail.webhooks.resend import ResendTrackingWebhookView
from django.test import RequestFactory

events = []
tracking.connect(lambda event, **_: events.append(event), weak=False)


def send(mail):
    message = AnymailMessage(mail["subject"], mail["text"], mail["from"], mail["to"], cc=mail.get("cc"), bcc=mail.get("bcc"), headers=mail.get("headers"))
    if "reply_to" in mail:
        message.reply_to = [mail["reply_to"]]
    if "html" in mail:
        message.attach_alternative(mail["html"], "text/html")
    if "tags" in mail:
        message.metadata = {tag["name"]: tag["value"] for tag in mail["tags"]}
    if "labels" in mail:
        message.tags = mail["labels"]
    for file in mail.get("attachments", []):
        message.attach(file["filename"], b64decode(file["content"]), file["content_type"])
    message.send()
    return message.anymail_status.message_id


def event(headers, body):
    ResendTrackingWebhookView.as_view()(RequestFactory().post("/", body, "application/json", headers=headers))
    got = events.pop()
    return {name: getattr(got, name) for name in ["event_type", "event_id", "message_id", "recipient", "metadata", "tags", "click_url"]}


for line in sys.stdin.buffer:
    call = json.loads(line)
    try:
        answer = {"data": {"send": send, "event": event}[call.pop("call")](**call)}
    except Exception as error:
        answer = {"error": f"{type(error).__name__}: {error}"}
    print(json.dumps(answer), flush=True)
