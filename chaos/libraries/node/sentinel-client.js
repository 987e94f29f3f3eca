// Writes through Sentinel discovery, and reads from a replica; see client-faults.
import { setTimeout } from "node:timers/promises";
import { createSentinel } from "@redis/client";
import Redis from "ioredis";

const sentinels = process.env.HOSTS.split(",").map((host) => ({ host, port: 26379 }));
const password = process.env.PASSWORD;

async function repeat(name, client, request) {
  const complain = (error) => console.error(name, error.message);
  client.on("error", complain);
  for (;;) {
    await request(client).then(() => console.log(`${name} ${Date.now()}`), complain);
    await setTimeout(20);
  }
}

const options = {
  name: "mymaster",
  sentinels,
  password,
  sentinelPassword: password,
  // Without these, ioredis waits for a frozen node forever.
  socketTimeout: 1000,
  sentinelCommandTimeout: 1000,
};
repeat("ioredis", new Redis(options), (client) => client.incr("ioredis"));
repeat("ioredis-replica", new Redis({ ...options, role: "slave" }), (client) =>
  client.get("ioredis"),
);

const sentinel = createSentinel({
  name: "mymaster",
  sentinelRootNodes: sentinels,
  nodeClientOptions: { password },
  sentinelClientOptions: { password },
});
repeat("node-redis", await sentinel.connect(), (client) => client.incr("node-redis"));
