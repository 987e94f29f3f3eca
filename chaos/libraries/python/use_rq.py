"""Two queues, a dependency and a failure, through a forking worker."""
import os

from redis import Redis
from rq import Queue, Worker

redis = Redis.from_url(os.environ["REDIS_URL"])
high, low = Queue("high", connection=redis), Queue("low", connection=redis)
jobs = [low.enqueue("operator.mul", n, n) for n in range(10)]
dependent = high.enqueue("operator.add", 1, 2, depends_on=jobs[-1])
failing = high.enqueue("operator.truediv", 1, 0)
assert dependent.is_deferred
Worker([high, low], connection=redis).work(burst=True)
assert [job.result for job in jobs] == [n * n for n in range(10)]
assert dependent.result == 3
assert high.failed_job_registry.get_job_ids() == [failing.id]
assert low.finished_job_registry.count == 10
