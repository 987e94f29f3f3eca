/** @file Redis Cluster's hash slots. Computed here so that a searched key stays in the browser. */

export const SLOTS = 16_384;

/**
 * CRC-16/XMODEM of the key, or of its hash tag.
 * @param {string} key
 */
export function slotOf(key) {
  const tag = /\{([^}]*)\}/.exec(key)?.[1];
  let crc = 0;
  for (const byte of new TextEncoder().encode(tag || key)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) {
      crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
    }
  }
  return crc % SLOTS;
}

/** @type {(first: number, last: number) => string} */
export const slotRange = (first, last) => (first === last ? `${first}` : `${first}–${last}`);
