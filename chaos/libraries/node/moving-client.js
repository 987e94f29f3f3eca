// Knows one node, and counts through its restart; see client-faults.
import { setTimeout } from "node:timers/promises";
import { createClient } from "@redis/client";

const host = process.env.HOSTS.split(",")[0];
const client = createClient({ socket: { host }, password: process.env.PASSWORD });
client.on("error", (error) => console.error("node-redis", error.message));
await client.connect();
for (let expected = 1; ; expected++) {
  try {
    const count = await client.incr("node-redis");
    if (count !== expected) throw new Error(`counted ${count}, not ${expected}`);
    console.log(`node-redis ${Date.now()}`);
  } catch (error) {
    console.error("node-redis", error.message);
  }
  await setTimeout(20);
}
