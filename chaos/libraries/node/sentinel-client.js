// Writes through Sentinel discovery; see client-faults.
import { setTimeout } from "node:timers/promises";
import Redis from "ioredis";

const client = new Redis({
  name: "mymaster",
  sentinels: process.env.PORTS.split(",").map((port) => ({
    host: "127.0.0.1",
    port: Number(port),
  })),
  password: process.env.PASSWORD,
  sentinelPassword: process.env.PASSWORD,
  // Without these, ioredis waits for a frozen node forever.
  socketTimeout: 1000,
  sentinelCommandTimeout: 1000,
});
const complain = (error) => console.error("ioredis", error.message);
client.on("error", complain);
for (;;) {
  await client.incr("ioredis").then(() => console.log(`ioredis ${Date.now()}`), complain);
  await setTimeout(20);
}
