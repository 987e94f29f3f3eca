// Batches, iteration and clearing.
import assert from "node:assert/strict";
import KeyvRedis from "@keyv/redis";
import Keyv from "keyv";

const cache = new Keyv(new KeyvRedis(process.env.REDIS_URL));
cache.on("error", assert.ifError);
const keys = Array.from({ length: 50 }, (_, n) => `key${n}`);
await cache.setMany(keys.map((key) => ({ key, value: key, ttl: 600_000 })));
assert.deepEqual(await cache.getMany(keys), keys);
await cache.deleteMany(keys.slice(10));
const left = new Set();
for await (const [, value] of cache.iterator()) left.add(value);
assert.deepEqual(left, new Set(keys.slice(0, 10)));
await cache.clear();
assert.equal(await cache.get(keys[0]), undefined);
await cache.disconnect();
