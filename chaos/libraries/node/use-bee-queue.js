// Jobs that fail once, and whose results return to the producer.
import assert from "node:assert/strict";
import { once } from "node:events";
import Queue from "bee-queue";

const queue = new Queue("squares", { redis: { url: process.env.REDIS_URL } });
const jobs = Array.from({ length: 20 }, (_, n) => queue.createJob({ n }).retries(1));
const results = Promise.all(jobs.map((job) => once(job, "succeeded")));
assert.equal((await queue.saveAll(jobs)).size, 0);
queue.process(2, async (job) => {
  if (job.options.retries > 0) throw new Error("not yet");
  return job.data.n ** 2;
});
assert.deepEqual(
  (await results).flat(),
  jobs.map((job) => job.data.n ** 2),
);
const { waiting, active, succeeded } = await queue.checkHealth();
assert.deepEqual([waiting, active, succeeded], [0, 0, 20]);
await queue.close();
