import time

from django.db import OperationalError, connection


def connect(seconds=180):
    """Opens this thread's connection, and waits for a database that is starting."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            return connection.ensure_connection()
        except OperationalError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)
