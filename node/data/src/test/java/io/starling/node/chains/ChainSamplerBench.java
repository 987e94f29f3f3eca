package io.starling.node.chains;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.keypattern.KeyPatterns;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Prints the CPU time that chain sampling takes per command, on 50 connections and 256 segments.
 */
public final class ChainSamplerBench {
  private static final int COMMANDS = 10_000_000;
  private static final int KEYS = 4096;
  private static final int ROUNDS = 11;

  private ChainSamplerBench() {}

  public static void main(String[] arguments) {
    SplittableRandom random = new SplittableRandom(1);
    byte[][] keys = new byte[KEYS][];
    Arrays.setAll(keys, i -> ("tenant:" + i % 97 + ":product:" + i + ":price").getBytes(US_ASCII));
    int[] segments = random.ints(KEYS, 0, 256).toArray();
    for (String patterns : List.of("", "tenant:<tenant>:product:<product>:*")) {
      ChainSampler sampler = new ChainSampler();
      sampler.usePatterns(KeyPatterns.parse(patterns));
      double[] nanos = new double[ROUNDS];
      Arrays.setAll(nanos, round -> nanosPerCommand(sampler, keys, segments));
      Arrays.sort(nanos);
      System.out.printf(
          "patterns '%s': median %.1f ns per command (%.1f to %.1f)%n",
          patterns, nanos[ROUNDS / 2], nanos[0], nanos[ROUNDS - 1]);
    }
  }

  /** Includes the once-a-second work, at 100,000 commands per second. */
  private static double nanosPerCommand(ChainSampler sampler, byte[][] keys, int[] segments) {
    ChainSampler.Connection[] clients = new ChainSampler.Connection[50];
    Arrays.setAll(clients, i -> sampler.connect());
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < COMMANDS; i++) {
      ChainSampler.Connection client = clients[i % clients.length];
      client.command(i % 3 == 0 ? "set" : "get", keys[i % KEYS]);
      client.accessed(segments[i % KEYS]);
      if (i % 100_000 == 0) {
        sampler.endSecond();
      }
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start)
        / (double) COMMANDS;
  }
}
