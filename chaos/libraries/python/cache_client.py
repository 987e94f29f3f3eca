"""Waits until its cache shows what another node has written; see client-faults."""
import itertools
import os
import sys
import time

import redis
from redis.cache import CacheConfig

hosts = os.environ["HOSTS"].split(",")
options = {"password": os.environ["PASSWORD"]}
reader = redis.Redis(host=hosts[0], protocol=3, cache_config=CacheConfig(), **options)
writer = redis.Redis(host=hosts[1], **options)
keys = [f"redis-py:{n}" for n in range(20)]
for turn in itertools.count():
    try:
        writer.mset(dict.fromkeys(keys, turn))
        while any(reader.get(key) != b"%d" % turn for key in keys):
            time.sleep(0.005)
        if reader.get_cache().size > 0:
            os.write(1, b"redis-py %d\n" % (time.time() * 1000))
    except redis.RedisError as error:
        print("redis-py", repr(error), file=sys.stderr)
    time.sleep(0.02)
