/** @file Redis Cluster's hash slots. Computed here so that a searched key stays in the browser. */

export const SLOTS = 16_384;

/** @param {string} key */
const hashedBytes = (key) => new TextEncoder().encode(/\{([^}]*)\}/.exec(key)?.[1] || key);

/**
 * CRC-16/XMODEM of the key, or of its hash tag.
 * @param {string} key
 */
function slotOf(key) {
  let crc = 0;
  for (const byte of hashedBytes(key)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) {
      crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
    }
  }
  return crc % SLOTS;
}

/** @type {(data: Api.Segments) => Api.SlotRange[]} */
export function rangesOf({ count, ranges }) {
  const size = SLOTS / count;
  return ranges?.length
    ? ranges
    : Array.from({ length: count }, (_, segment) => ({
        first: segment * size,
        end: (segment + 1) * size,
        segment,
      }));
}

/** @type {(key: string, data: Api.Segments, groups: Api.KeyGroup[]) => number} */
export function segmentOf(key, data, groups) {
  const slot = slotOf(key);
  const hex = Array.from(hashedBytes(key), (byte) => byte.toString(16).padStart(2, "0")).join("");
  const group = groups.find(
    (each) => hex.startsWith(each.prefixHex) && slot >= each.firstSlot && slot < each.endSlot,
  );
  return group?.home ?? rangesOf(data).find((range) => slot < range.end)?.segment ?? 0;
}

/** @type {(first: number, last: number) => string} */
export const slotRange = (first, last) => (first === last ? `${first}` : `${first}–${last}`);
