// @ts-check
// node-redis in `starling chaos clients`. Prints a line for each event, until its input ends.
import { setTimeout } from "node:timers/promises";
import { createClient, TimeoutError, WatchError } from "@redis/client";

/** @typedef {Awaited<ReturnType<typeof connect>>} Client */

const THINKING_MILLIS = 20;
const WAIT_SECONDS = 14;
let finished = false;

/** @param {unknown} error */
function complain(error) {
  console.log(error instanceof TimeoutError ? "TIMEOUT" : String(error));
}

function connect() {
  return createClient({ url: process.argv[2] }).on("error", complain).connect();
}

/** @param {(client: Client) => Promise<void>} step */
async function repeat(step) {
  const client = await connect();
  while (!finished) {
    try {
      await step(client);
    } catch (error) {
      if (error instanceof WatchError) continue;
      complain(error);
      await setTimeout(200);
    }
  }
}

/** @param {Client} client */
async function increment(client) {
  await client.watch("node-redis:counter");
  const seen = Number(await client.get("node-redis:counter"));
  await setTimeout(THINKING_MILLIS);
  await client
    .multi()
    .set("node-redis:counter", seen + 1)
    .exec();
  console.log("INCREMENT");
}

/** @param {Client} client */
async function transfer(client) {
  await client.multi().decr("node-redis:from").incr("node-redis:to").exec();
  console.log("TRANSFER");
  await setTimeout(THINKING_MILLIS);
}

/** @param {Client} client */
async function pop(client) {
  const start = performance.now();
  let job = null;
  try {
    job = await client.blPop("node-redis:jobs", WAIT_SECONDS);
  } finally {
    if (job || performance.now() - start < WAIT_SECONDS * 1000) console.log(job ? "POP" : "EARLY");
  }
}

process.stdin.on("end", () => (finished = true)).resume();
const subscriber = await connect();
await subscriber.subscribe("news", () => console.log("MESSAGE"));
void repeat(pop);
await Promise.all([increment, increment, transfer, transfer].map(repeat));
process.stdout.write("", () => process.exit(0));
