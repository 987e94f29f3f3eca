package io.starling.chaos.harness.process;

import java.util.SplittableRandom;

/** Flips a bit of what a TCP packet carries, and makes its checksum right again (RFC 1624). */
final class Damage {
  private static final int TCP = 6;
  private static final int PROTOCOL = 9;
  private static final int HEADER_WORDS = 0xf;
  private static final int TCP_LENGTH = 12;
  private static final int TCP_CHECKSUM = 16;
  private static final int WORD = 0xffff;

  private Damage() {}

  /**
   * @param packet IPv4; left as it is if it carries nothing of TCP
   * @return whether it carries something
   */
  static boolean flipBit(byte[] packet, SplittableRandom random) {
    int tcp = (packet[0] & HEADER_WORDS) * 4;
    if (packet[PROTOCOL] != TCP || packet.length < tcp + TCP_CHECKSUM + 2) {
      return false;
    }
    int payload = tcp + ((packet[tcp + TCP_LENGTH] >>> 4) & HEADER_WORDS) * 4;
    int words = (packet.length - payload) / 2;
    if (words > 0) {
      int at = payload + 2 * random.nextInt(words);
      int before = word(packet, at);
      int after = before ^ (1 << random.nextInt(Short.SIZE));
      put(packet, at, after);
      put(packet, tcp + TCP_CHECKSUM, sum(word(packet, tcp + TCP_CHECKSUM), before, after));
    }
    return words > 0;
  }

  /** The checksum of a packet in which one word has changed. */
  private static int sum(int checksum, int before, int after) {
    int sum = (~checksum & WORD) + (~before & WORD) + after;
    sum = (sum & WORD) + (sum >>> Short.SIZE);
    sum = (sum & WORD) + (sum >>> Short.SIZE);
    return ~sum & WORD;
  }

  private static int word(byte[] packet, int at) {
    return ((packet[at] & 0xff) << Byte.SIZE) | (packet[at + 1] & 0xff);
  }

  private static void put(byte[] packet, int at, int word) {
    packet[at] = (byte) (word >>> Byte.SIZE);
    packet[at + 1] = (byte) word;
  }
}
