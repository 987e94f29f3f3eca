package io.starling.chaos.harness.workload;

import java.util.Base64;
import java.util.SplittableRandom;

/** Values that take as many bytes on disks and links as they have. */
public final class Incompressible {
  private Incompressible() {}

  /** Random Base64 characters, the same for each seed. */
  public static String text(int length, long seed) {
    byte[] noise = new byte[length];
    new SplittableRandom(seed).nextBytes(noise);
    return Base64.getEncoder().encodeToString(noise).substring(0, length);
  }
}
