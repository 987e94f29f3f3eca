"""The cache behind Flask-Caching: batches, counters and clearing."""
import os

from cachelib import RedisCache
from redis import Redis

cache = RedisCache(Redis.from_url(os.environ["REDIS_URL"]))
values = {f"key{n}": [n] for n in range(50)}
cache.set_many(values)
assert cache.get_dict(*values) == values
assert not cache.add("key1", "other")
assert cache.inc("visits", 5) == 5
cache.delete_many("key1", "key2")
assert cache.get_many("key1", "key2", "key3") == [None, None, [3]]
cache.clear()
assert not cache.has("key3")
