"""Measures the time from sending a write to one server until another sends its invalidation.

    invalidation_delay.py READER_URL WRITER_URL

Needs redis-py 6 or later. The first half of the writes is warm-up.
"""
import sys
import time

import redis

WRITES = 20_000
listener = redis.from_url(sys.argv[1]).connection_pool.get_connection()
listener.send_command("CLIENT", "ID")
reader = redis.from_url(sys.argv[1], single_connection_client=True)
reader.client_tracking_on(clientid=listener.read_response())
listener.send_command("SUBSCRIBE", "__redis__:invalidate")
listener.read_response()
writer = redis.from_url(sys.argv[2]).connection_pool.get_connection()

delays = []
for n in range(WRITES):
    key = b"delay:%d" % n
    reader.get(key)
    sent = time.perf_counter()
    writer.send_command("SET", key, n, "EX", 600)
    while key not in listener.read_response()[2]:
        pass
    delays.append((time.perf_counter() - sent) * 1000)
    writer.read_response()
delays = sorted(delays[WRITES // 2:])
print(*(f"p{p} {delays[int((len(delays) - 1) * p / 100)]:.2f} ms" for p in (50, 99, 99.9, 100)))
