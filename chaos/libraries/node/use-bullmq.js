// A flow across two queues, with a delay, a priority and a retry.
import assert from "node:assert/strict";
import { FlowProducer, QueueEvents, Worker } from "bullmq";

const options = { connection: { url: process.env.REDIS_URL } };

async function square(job) {
  if (job.attemptsMade + 1 < job.opts.attempts) throw new Error("not yet");
  return job.data.n ** 2;
}

async function sum(job) {
  return Object.values(await job.getChildrenValues()).reduce((a, b) => a + b);
}

const events = new QueueEvents("sums", options);
await events.waitUntilReady();
const workers = [new Worker("squares", square, options), new Worker("sums", sum, options)];
const flows = new FlowProducer(options);
const children = [{}, { delay: 100 }, { priority: 5 }, { attempts: 2 }].map((opts, i) => ({
  name: "square",
  queueName: "squares",
  data: { n: i + 1 },
  opts,
}));
const { job } = await flows.add({ name: "sum", queueName: "sums", children });
assert.equal(await job.waitUntilFinished(events), 30);
await Promise.all([...workers, flows, events].map((client) => client.close()));
