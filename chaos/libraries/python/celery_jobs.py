"""The Celery producer and worker of job-faults, which describes the ledger."""
import json
import os
import subprocess
import sys
import time
from pathlib import Path

import redis
from celery import Celery
from kombu.exceptions import OperationalError
from kombu.transport.redis import Channel, QoS

URL = os.environ["REDIS_URL"]
JOBS = int(os.environ["JOBS"])
LEDGER = Path(os.environ["LEDGER"])
BACKLOG_MAX = 200  # Keeps the producer at work during the faults.
IDLE_SECONDS_MAX = 20
app = Celery("celery_jobs", broker=URL, backend=URL)


def record(event, text):
    with LEDGER.open("a") as ledger:
        ledger.write(f"{event} {text}\n")


def observe_clients():
    """Celery has no signal for a reply of the store, so these wrap its two readers."""
    append, read_response = QoS.append, redis.Connection.read_response

    def recording_append(self, message, tag):
        if message.headers.get("task") == "double":
            record("received", message.headers["id"])
        return append(self, message, tag)

    def recording_read(self, *args, **options):
        try:
            return read_response(self, *args, **options)
        except redis.exceptions.NoScriptError:
            raise  # This is how redis-py learns that it must load a script.
        except redis.RedisError as error:
            record("error", f"{'producer' if __name__ == '__main__' else 'worker'}: {error}")
            raise

    QoS.append, redis.Connection.read_response = recording_append, recording_read


def observe_unread_pops():
    """A worker that exits discards the reply to its last BRPOP. This records the job in it."""
    close = Channel.close

    def recording_close(self):
        connection, self._in_poll = self._in_poll, None
        if connection and connection.can_read(timeout=2) and (reply := connection.read_response()):
            number = json.loads(reply[1])["headers"]["id"]
            record("received", number)
            record("error", f"the worker closed its connection with job {number} unread")
        close(self)

    Channel.close = recording_close


@app.task(name="double")
def double(number):
    record("ran", number)
    return 2 * number


class Worker:
    """Restarts the worker if it exits, as a service manager would."""

    def start(self):
        command = [sys.executable, "-m", "celery", "-A", "celery_jobs", "worker"]
        self.process = subprocess.Popen(command, cwd=Path(__file__).parent)

    def await_runs(self, wanted):
        runs, deadline = -1, float("inf")
        while time.monotonic() < deadline:
            now = len({line for line in LEDGER.read_text().splitlines() if line[:4] == "ran "})
            if now >= wanted:
                return
            if now > runs:
                runs, deadline = now, time.monotonic() + IDLE_SECONDS_MAX
            if self.process.poll() is not None:
                record("error", f"the worker exited with status {self.process.returncode}")
                self.start()
            time.sleep(0.2)

    def stop(self):
        self.process.terminate()
        self.process.wait(30)


def retried(call, *args, **options):
    for _ in range(20):
        try:
            return call(*args, **options)
        except (redis.RedisError, OperationalError):
            time.sleep(0.5)
    return call(*args, **options)


def main():
    worker = Worker()
    worker.start()
    for number in range(JOBS):
        if number % 50 == 0:
            worker.await_runs(number - BACKLOG_MAX)
        retried(double.apply_async, (number,), task_id=str(number))
        record("added", number)
    worker.await_runs(JOBS)
    worker.stop()
    keys = [app.backend.get_key_for_task(str(number)) for number in range(JOBS)]
    for number, stored in enumerate(retried(app.backend.mget, keys)):
        if stored and app.backend.decode(stored)["result"] == 2 * number:
            record("result", number)


observe_clients()
observe_unread_pops()
if __name__ == "__main__":
    main()
