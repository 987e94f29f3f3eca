package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class DamageTest {
  private static final int IP_HEADER = 20;
  private static final int TCP_HEADER = 20;

  @Test
  void flipsOneBitThatNoChecksumShows() {
    for (int seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] packet = packet(random);
      byte[] damaged = packet.clone();
      assertTrue(Damage.flipBit(damaged, random), "seed " + seed);
      assertEquals(sum(packet), sum(damaged), "seed " + seed);
      assertEquals(1, bitsThatDiffer(packet, damaged), "seed " + seed);
    }
  }

  @Test
  void leavesWhatCarriesNothing() {
    byte[] bare = packet(new SplittableRandom(1));
    byte[] acknowledgement = Arrays.copyOf(bare, IP_HEADER + TCP_HEADER);
    byte[] after = acknowledgement.clone();
    assertFalse(Damage.flipBit(after, new SplittableRandom(1)));
    assertArrayEquals(acknowledgement, after);
  }

  private static byte[] packet(SplittableRandom random) {
    byte[] packet = new byte[IP_HEADER + TCP_HEADER + 2 + random.nextInt(100)];
    random.nextBytes(packet);
    packet[0] = 0x45;
    packet[9] = 6;
    packet[IP_HEADER + 12] = 0x50;
    return packet;
  }

  /** In ones' complement, as TCP has it; whole words only, for a last byte is never damaged. */
  private static int sum(byte[] packet) {
    int sum = 0;
    for (int at = IP_HEADER; at + 1 < packet.length; at += 2) {
      sum += ((packet[at] & 0xff) << 8) | (packet[at + 1] & 0xff);
      sum = (sum & 0xffff) + (sum >>> 16);
    }
    return sum;
  }

  private static int bitsThatDiffer(byte[] one, byte[] other) {
    int bits = 0;
    for (int at = IP_HEADER + TCP_HEADER; at < one.length; at++) {
      bits += Integer.bitCount((one[at] ^ other[at]) & 0xff);
    }
    return bits;
  }
}
