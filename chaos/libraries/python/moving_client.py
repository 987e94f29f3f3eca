"""Knows one node, and counts through its restart; see client-faults."""
import itertools
import os
import sys
import time

import redis

host = os.environ["HOSTS"].split(",")[0]
client = redis.Redis(host, password=os.environ["PASSWORD"], protocol=3)
for expected in itertools.count(1):
    try:
        count = client.incr("redis-py")
        if count != expected:
            raise redis.RedisError(f"counted {count}, not {expected}")
        os.write(1, b"redis-py %d\n" % (time.time() * 1000))
    except redis.RedisError as error:
        print("redis-py", repr(error), file=sys.stderr)
    time.sleep(0.02)
