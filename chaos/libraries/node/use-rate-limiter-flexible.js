// Two connections compete for one limit.
import assert from "node:assert/strict";
import Redis from "ioredis";
import { RateLimiterRedis } from "rate-limiter-flexible";

const clients = [new Redis(process.env.REDIS_URL), new Redis(process.env.REDIS_URL)];
const limiters = clients.map(
  (storeClient) => new RateLimiterRedis({ storeClient, points: 10, duration: 600 }),
);
const calls = await Promise.allSettled(
  Array.from({ length: 50 }, (_, n) => limiters[n % 2].consume("user")),
);
assert.equal(calls.filter((call) => call.status === "fulfilled").length, 10);
assert.equal((await limiters[0].get("user")).consumedPoints, 50);
await Promise.all(clients.map((client) => client.quit()));
