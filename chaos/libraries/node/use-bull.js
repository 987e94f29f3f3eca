// Plain, delayed, prioritized and retried jobs.
import assert from "node:assert/strict";
import Queue from "bull";

const queue = new Queue("squares", process.env.REDIS_URL);
queue.process(2, async (job) => {
  if (job.attemptsMade + 1 < job.opts.attempts) throw new Error("not yet");
  return job.data.n ** 2;
});
const kinds = [{}, { delay: 100 }, { priority: 5 }, { attempts: 2 }];
const jobs = await Promise.all(
  Array.from({ length: 20 }, (_, n) => queue.add({ n }, kinds[n % 4])),
);
for (const job of jobs) assert.equal(await job.finished(), job.data.n ** 2);
assert.equal(await queue.getCompletedCount(), 20);
await queue.obliterate();
assert.equal(await queue.getJob(jobs[0].id), null);
await queue.close();
