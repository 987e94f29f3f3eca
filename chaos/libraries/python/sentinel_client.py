"""Writes through Sentinel discovery; see client-faults."""
import os
import sys
import time

import redis

# Without a timeout, redis-py waits for a frozen node forever.
options = {"password": os.environ["PASSWORD"], "socket_timeout": 1}
nodes = [(host, 26379) for host in os.environ["HOSTS"].split(",")]
client = redis.Sentinel(nodes, sentinel_kwargs=options).master_for("mymaster", **options)
while True:
    try:
        client.incr("redis-py")
        os.write(1, b"redis-py %d\n" % (time.time() * 1000))
    except redis.RedisError as error:
        print("redis-py", repr(error), file=sys.stderr)
    time.sleep(0.02)
