// Six applications with one connection each, all to the first node; see client-faults.
import { setTimeout } from "node:timers/promises";
import { createClient } from "@redis/client";

const host = process.env.HOSTS.split(",")[0];
const complain = (error) => console.error("node-redis", error.message);

async function run(name) {
  const client = createClient({ socket: { host }, password: process.env.PASSWORD, name });
  await client.on("error", complain).connect();
  for (;;) {
    const key = () => `${name}:${Math.floor(Math.random() * 10000)}`;
    const requests = Array.from({ length: 20 }, (_, n) =>
      n % 5 ? client.get(key()) : client.set(key(), name),
    );
    await Promise.all([...requests, setTimeout(10)]).catch(complain);
  }
}

await Promise.all([1, 2, 3, 4, 5, 6].map((number) => run(`application${number}`)));
