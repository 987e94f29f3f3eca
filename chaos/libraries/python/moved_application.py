"""redis-py in `starling chaos clients`. Prints a line for each event, until its input ends."""
import os
import sys
import threading
import time
from collections.abc import Callable

import redis

THINKING_SECONDS = 0.02
WAIT_SECONDS = 14
finished = threading.Event()


def report(line: str) -> None:
    os.write(1, line.encode() + b"\n")


def connect(name: str) -> redis.Redis:
    """A node tells pools apart by their names. Only RESP3 asks for maintenance notifications."""
    return redis.from_url(sys.argv[1], protocol=3, client_name=name)


def repeat(step: Callable[[redis.Redis], None], client: redis.Redis) -> threading.Thread:
    def run() -> None:
        while not finished.is_set():
            try:
                step(client)
            except redis.WatchError:
                pass
            except redis.TimeoutError:
                report("TIMEOUT")
            except redis.RedisError as error:
                report(f"{type(error).__name__}: {error}")
                time.sleep(0.2)

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    return thread


def increment(client: redis.Redis) -> None:
    with client.pipeline() as pipeline:
        pipeline.watch("redis-py:counter")
        seen = int(pipeline.get("redis-py:counter") or 0)
        time.sleep(THINKING_SECONDS)
        pipeline.multi()
        pipeline.set("redis-py:counter", seen + 1).execute()
    report("INCREMENT")


def transfer(client: redis.Redis) -> None:
    client.pipeline().decr("redis-py:from").incr("redis-py:to").execute()
    report("TRANSFER")
    time.sleep(THINKING_SECONDS)


def pop(client: redis.Redis) -> None:
    start, job = time.monotonic(), None
    try:
        job = client.blpop("redis-py:jobs", WAIT_SECONDS)
    finally:
        if job or time.monotonic() - start < WAIT_SECONDS:
            report("POP" if job else "EARLY")


def pop_once_moved(client: redis.Redis) -> None:
    """The first wait of this pool begins after MOVING, so no node could have foreseen it."""
    if client.client_info()["laddr"] in sys.argv[1]:
        time.sleep(0.2)
    else:
        pop(client)


def listen(client: redis.Redis) -> None:
    with client.pubsub() as subscriber:
        subscriber.subscribe("news")
        for message in subscriber.listen():
            if message["type"] == "message":
                report("MESSAGE")
            else:
                subscribed.set()


subscribed = threading.Event()
repeat(listen, connect("subscriber"))
subscribed.wait(60)
repeat(pop, connect("waiter"))
repeat(pop_once_moved, connect("late-waiter"))
pool = connect("transactions")
workers = [repeat(step, pool) for step in (increment, increment, transfer, transfer)]
sys.stdin.read()
finished.set()
for worker in workers:
    worker.join()
# The library's timers would keep the process alive.
os._exit(0)
