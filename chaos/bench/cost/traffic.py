"""The round trips and bytes that requests take between three nodes."""
import base64
import contextlib
import random
import statistics
import time

import unpipelined

# Lower them after each gain. They have room for timing, and for the leases that are renewed
# meanwhile.
ROUND_TRIPS_MAX = {"forwarded SET": 1.5, "100 pipelined SET": 2.5, "KEYS": 15, "SCAN": 15}
BYTES_MAX = {"SET": 480, "EXPIRE": 250, "HINCRBY": 220, "RPUSH": 580, "ZADD": 680}

# What the relay adds to a request, if that takes as many round trips as its ceiling.
DELAY_SECONDS = 0.25
ROUND_TRIP_SECONDS_MIN = 0.04
TIMINGS = 5
KEYS = 300
PASSES = 5
ELEMENTS = 200


def pipeline(connection, commands):
    connection.send(*commands)
    for _ in commands:
        connection.skip_reply()


def count_round_trips(connection, relay, commands, ceiling):
    """The time that the relay's delay adds. Other work on the machine can only add more."""
    def timed(delay):
        relay.round_trip_seconds = delay
        begin = time.monotonic()
        pipeline(connection, commands)
        return time.monotonic() - begin

    round_trip = max(ROUND_TRIP_SECONDS_MIN, DELAY_SECONDS / ceiling)
    # In turn, since the nodes get faster as they compile.
    delayed, direct = zip(*((timed(round_trip), timed(0)) for _ in range(TIMINGS)))
    return (min(delayed) - min(direct)) / round_trip


def round_trips(connection, relay, remote_key):
    requests = {
        "forwarded SET": [f"SET {remote_key} value"],
        "100 pipelined SET": [f"SET {key} value" for key in range(100)],
        "KEYS": ["KEYS 1?"],
        "SCAN": ["SCAN 0 MATCH 1? COUNT 10000"],
    }
    return {name: count_round_trips(connection, relay, commands, ROUND_TRIPS_MAX[name])
            for name, commands in requests.items()}


def bytes_of_changes(connection, relay):
    """For a SET of 100 B, and for small changes of larger values. None of them compresses."""
    draw = random.Random(1)

    def text(length):
        return base64.b64encode(draw.randbytes(length)).decode()[:length]

    for key in range(KEYS):
        size = ELEMENTS + key % 20
        pipeline(connection, [
            f"SET session:{key} {text(10_000)}",
            f"HSET hash:{key} " + " ".join(f"{field} {text(50)}" for field in range(20)),
            f"RPUSH list:{key} " + " ".join(text(100) for _ in range(size)),
            f"ZADD zset:{key} " + " ".join(f"{draw.random()} {text(20)}" for _ in range(size))])
    changes = {
        "SET": lambda key: f"SET string:{key} {text(100)}",
        "EXPIRE": lambda key: f"EXPIRE session:{key} {draw.randrange(1_000, 2_000)}",
        "HINCRBY": lambda key: f"HINCRBY hash:{key} count 1",
        "RPUSH": lambda key: f"RPUSH list:{key} {text(100)}",
        "ZADD": lambda key: f"ZADD zset:{key} {draw.random()} {text(20)}",
    }
    counts = {}
    for name, change in changes.items():
        passes = []
        for _ in range(PASSES):
            before = relay.bytes
            pipeline(connection, [change(key) for key in range(KEYS)])
            # The slower backup may not have its share yet.
            connection.call("WAIT 2 1000")
            passes.append((relay.bytes - before) / KEYS)
        counts[name] = statistics.median(passes)
    return counts


def report(title, counts, ceilings):
    print(title)
    for name, count in counts.items():
        verdict = "ok" if count <= ceilings[name] else "TOO HIGH"
        print(f"  {count:7.1f} {name:17}  ceiling {ceilings[name]:6}  {verdict}", flush=True)
    return all(count <= ceilings[name] for name, count in counts.items())


def check(address, password, relay, remote_key):
    """Prints the counts, and returns whether they are within the ceilings."""
    with contextlib.closing(unpipelined.Connection(address, password)) as connection:
        trips = round_trips(connection, relay, remote_key)
        sizes = bytes_of_changes(connection, relay)
    if sizes["SET"] < 200:
        raise SystemExit("The relay did not carry the requests.")
    return all([report("Round trips between nodes", trips, ROUND_TRIPS_MAX),
                report("Bytes between nodes for each pipelined command", sizes, BYTES_MAX)])
