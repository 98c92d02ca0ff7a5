#!/usr/bin/env python3
"""Usage: shop.py paid PAYMENT USER PLAN DAYS | shop.py remind"""
import hashlib
import json
import os
import sys
from datetime import datetime, timedelta, timezone
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

KEPT_PAYMENTS = 24  # A user can have 32 labels.


def call(method, path, body=None, etag=None):
    """Sends a request about users, and returns the response's body and ETag."""
    request = Request(os.environ["COVEY_URL"] + "/v1/clusters/self/users" + path, method=method)
    request.add_header("Authorization", "Bearer " + os.environ["COVEY_TOKEN"])
    if body:
        request.data = json.dumps(body).encode()
        request.add_header("Content-Type", "application/json")
    if etag:
        request.add_header("If-Match", etag)
    with urlopen(request, timeout=30) as response:
        return json.load(response), response.headers["ETag"]


def after(days, start=None):
    """Returns the time some days after now, or after start if that is later."""
    now = datetime.now(timezone.utc)
    begin = max(now, datetime.fromisoformat(start)) if start else now
    return f"{begin + timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}"


def paid(payment, name, plan, days):
    """Creates or extends a user. The same write records the payment, so it counts only once."""
    path = "/" + quote(name, safe="")
    receipt = "paid-" + hashlib.sha256(payment.encode()).hexdigest()[:24]
    try:
        user, etag = call("GET", path)
    except HTTPError as error:
        if error.code != 404:
            raise
        end = after(days)
        call("POST", "", {"name": name, "plan": plan, "expiresAt": end, "labels": {receipt: end}})
    else:
        if receipt not in user["labels"]:
            held = user.get("holdSeconds", 0) if "expiresAt" not in user else 0
            end = after(days + held / 86400, user.get("expiresAt"))
            old = sorted((at, key) for key, at in user["labels"].items() if key.startswith("paid-"))
            labels = {key: None for _, key in old[: 1 - KEPT_PAYMENTS]} | {receipt: end}
            call("PATCH", path, {"plan": plan, "expiresAt": end, "labels": labels}, etag)
    print(call("GET", path + "/link")[0]["subscriptionUrl"])


def remind():
    """Reminds each user who expires within three days, once for each expiry date."""
    query = {"filter": f"expiresAt>{after(0)},expiresAt<{after(3)}"}
    while True:
        page, _ = call("GET", "?" + urlencode(query))
        for user in page["items"]:
            if user["labels"].get("reminded") != user["expiresAt"]:
                print(f"{user['name']} expires at {user['expiresAt']}")  # Send your message here.
                call("PATCH", "/" + user["id"], {"labels": {"reminded": user["expiresAt"]}})
        if "continue" not in page:
            return
        query["continue"] = page["continue"]


if __name__ == "__main__":
    try:
        match sys.argv[1:]:
            case ["paid", payment, name, plan, days] if days.isdecimal():
                paid(payment, name, plan, int(days))
            case ["remind"]:
                remind()
            case _:
                sys.exit(__doc__)
    except HTTPError as error:
        sys.exit(f"Covey answered with status {error.code}: {error.read().decode()}")
