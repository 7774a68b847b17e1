"""Reads the mails of corpus.py, each with its `mime`, with Python's strict parser. Prints what is wrong with them."""

import base64
import email
import email.policy
import json
import re
import sys


def same(what, found, wanted):
    assert found == wanted, f"{what}: {found!r:.200} instead of {wanted!r:.200}"


def leaves(part, parent=None):
    if part.get_content_maintype() != "multipart":
        return [(part, parent)]
    return [leaf for child in part.get_payload() for leaf in leaves(child, part.get_content_subtype())]


def check_file(mime, part, parent, given, reads):
    parameters = dict(part["Content-Type"].params)
    name = reads.get("filename", given["filename"])
    same("filename", part["Content-Disposition"].params["filename"], name)
    same("name", parameters.pop("name", None), name)
    if "type" in reads:
        same("type", (part.get_content_type(), parameters), (reads["type"], reads["parameters"]))
    same("place", (parent, part.get_content_disposition()), ("related", "inline") if reads.get("shown") else ("mixed", "attachment"))
    same("id", part["Content-ID"], f"<{given['contentId'].strip('<>')}>" if reads.get("shown") else None)
    content = base64.b64decode(given["content"])
    if part.get_content_maintype() == "message":
        same("encoding", part["Content-Transfer-Encoding"], "7bit")
        assert "7bit\r\n\r\n" + re.sub("\r?\n", "\r\n", content.decode()) + "\r\n--mixed" in mime, "the attached mail has changed"
    else:
        same("bytes", part.get_payload(decode=True), content)


def check(mime, name, content, files, reads, **_):
    message = email.message_from_bytes(mime.encode(), policy=email.policy.strict)
    for part in message.walk():
        same("defects", [*part.defects, *(defect for value in part.values() for defect in value.defects)], [])
    same("bad lines", [line for line in mime.split("\r\n") if not re.fullmatch("[ -~]{0,998}", line)], [])
    same("long encoded words", re.findall(r"=\?utf-8\?B\?[^?]{64,}", mime), [])
    for header, value in {"Subject": content["subject"], **content.get("headers", {})}.items():
        # Python takes References for plain text, and would decode the ids.
        found = dict(message.raw_items())[header].replace("\r\n", "") if header == "References" else str(message[header])
        same(header, found, reads.get(header, value))
    assert reads.get("raw", "") in mime.replace("\r\n ", " "), "an id is encoded"
    for header in ["From", "To", "Reply-To"]:
        (address,) = message[header].addresses
        same(header, address.addr_spec, "ada@example.com")
        # Against RFC 2047, Python's reader of names keeps the space between two encoded words. Its reader of text does not.
        raw = dict(message.raw_items())[header]
        as_text = email.policy.strict.header_fetch_parse("Comments", raw).rpartition(" <")[0]
        same(header, as_text if "=?" in raw else address.display_name, name)
    parts = leaves(message)
    for kind, text in [("plain", reads.get("text", content.get("text"))), ("html", content.get("html"))]:
        if text:
            part, _ = parts.pop(0)
            same(kind, (part.get_content_subtype(), part.get_content().splitlines()), (kind, text.splitlines()))
    same("files", len(parts), len(files))
    for (part, parent), file in zip(parts, sorted(files, key=lambda file: not file["reads"].get("shown"))):
        check_file(mime, part, parent, **file)


for number, line in enumerate(sys.stdin.buffer.readlines(), 1):
    try:
        check(**json.loads(line))
    except Exception as error:
        print(f"mail {number}: {error!a}")
