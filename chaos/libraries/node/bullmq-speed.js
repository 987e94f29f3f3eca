// bullmq-speed.js PREFIX SECONDS CONCURRENCY: prints the jobs a second that are added, and then processed.
import { Queue, Worker } from "bullmq";

const [prefix, seconds, concurrency] = process.argv.slice(2);
const options = { connection: { url: process.env.REDIS_URL }, prefix };
const queue = new Queue("speed", options);

async function add() {
  let added = 0;
  const deadline = performance.now() + seconds * 1000;
  const producer = async () => {
    while (performance.now() < deadline) await queue.add("job", { number: added++ });
  };
  await Promise.all(Array.from({ length: Number(concurrency) }, producer));
  return added;
}

function work(worker, jobs) {
  let completed = 0;
  return new Promise((resolve, reject) => {
    worker.on("completed", () => ++completed === jobs && resolve(completed));
    worker.on("error", reject);
    setTimeout(() => resolve(completed), seconds * 1000).unref();
  });
}

async function timed(phase) {
  const start = performance.now();
  const jobs = await phase();
  return { jobs, rate: (1000 * jobs) / (performance.now() - start) };
}

await queue.waitUntilReady();
const adding = await timed(add);
const worker = new Worker(queue.name, async () => 1, {
  ...options,
  concurrency: Number(concurrency),
});
const working = await timed(() => work(worker, adding.jobs));
await worker.close();
await queue.close();
console.log(`${adding.rate},${working.rate}`);
