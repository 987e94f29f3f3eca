// The BullMQ producer and worker of job-faults, which describes the ledger.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, Worker } from "bullmq";

const JOBS = Number(process.env.JOBS);
const BATCH = 20;
// Keeps the producer at work during the faults.
const BACKLOG_MAX = 200;
const options = { connection: { url: process.env.REDIS_URL } };
const record = (event, text) => appendFileSync(process.env.LEDGER, `${event} ${text}\n`);
const report = (source) => (error) => record("error", `${source}: ${error.message}`);
let runs = 0;

async function retried(source, call) {
  for (let attempt = 0; attempt < 20; attempt++) {
    try {
      return await call();
    } catch (error) {
      report(source)(error);
      await sleep(500);
    }
  }
  throw new Error(`the ${source} gave up`);
}

async function double(job) {
  record("ran", job.data.number);
  runs++;
  return 2 * job.data.number;
}

const queue = new Queue("jobs", options).on("error", report("queue"));
const worker = new Worker("jobs", double, { ...options, concurrency: 4 })
  .on("active", (job) => record("received", job.data.number))
  .on("stalled", (id) => record("error", `${id} stalled and was queued again`))
  .on("failed", (job, error) => report(job?.id)(error))
  .on("error", report("worker"));

for (let first = 0; first < JOBS; first += BATCH) {
  while (first - runs > BACKLOG_MAX) await sleep(20);
  const numbers = Array.from({ length: Math.min(BATCH, JOBS - first) }, (_, i) => first + i);
  // With an id, a job can be added again safely.
  const jobs = numbers.map((number) => ({
    name: "double",
    data: { number },
    opts: { jobId: `job-${number}` },
  }));
  await retried("producer", () => queue.addBulk(jobs));
  numbers.forEach((number) => record("added", number));
}
while (await retried("audit", () => queue.getJobCountByTypes("waiting", "active")))
  await sleep(500);
await worker.close();

for (let first = 0; first < JOBS; first += 500) {
  for (const job of await retried("audit", () => queue.getCompleted(first, first + 499))) {
    if (job.returnvalue === 2 * job.data.number) record("result", job.data.number);
  }
}
await queue.close();
