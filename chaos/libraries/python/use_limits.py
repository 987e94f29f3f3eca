"""Threads compete for fixed and moving windows. A reset runs KEYS in a script."""
import os
from concurrent.futures import ThreadPoolExecutor

from limits import parse, storage, strategies

store = storage.storage_from_string(os.environ["REDIS_URL"])
limit = parse("10/hour")
for strategy in strategies.FixedWindowRateLimiter, strategies.MovingWindowRateLimiter:
    limiter = strategy(store)
    with ThreadPoolExecutor(4) as pool:
        assert sum(pool.map(lambda n: limiter.hit(limit, f"user{n % 3}"), range(60))) == 30
    assert not limiter.test(limit, "user0")
    assert store.reset() == 3
    assert limiter.test(limit, "user0")
