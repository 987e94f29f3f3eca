// Waits until its cache shows what another node has written; see client-faults.
import { setTimeout } from "node:timers/promises";
import { BasicClientSideCache, createClient } from "@redis/client";

const urls = process.env.HOSTS.split(",").map((host) => `redis://:${process.env.PASSWORD}@${host}`);
const cache = new BasicClientSideCache();
const reader = await createClient({ url: urls[0], RESP: 3, clientSideCache: cache }).connect();
const writer = await createClient({ url: urls[1] }).connect();
const keys = Array.from({ length: 20 }, (_, n) => `node-redis:${n}`);
for (let turn = 0; ; turn++) {
  try {
    await writer.mSet(keys.map((key) => [key, `${turn}`]));
    for (const key of keys) {
      while ((await reader.get(key)) !== `${turn}`) await setTimeout(5);
    }
    if (cache.size() > 0) console.log(`node-redis ${Date.now()}`);
  } catch (error) {
    console.error("node-redis", error.message);
  }
  await setTimeout(20);
}
