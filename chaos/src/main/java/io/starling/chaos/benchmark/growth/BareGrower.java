package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.harness.process.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * No server, but a bound for any: {@code BareCopy} only ships and stores as many copies as a
 * newcomer gets.
 *
 * @param programs where its source is
 * @param way the word by which it knows how to store
 */
record BareGrower(Hazelcast programs, String way, String name) implements Grower {
  private static final Duration TIME_MAX = Duration.ofMinutes(3);

  /** What Chronicle Map needs, and a node has from its manifest; and a node's collector. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--enable-native-access=ALL-UNNAMED",
          "-XX:+UseSerialGC");

  /** Entry by entry, by the interface of Chronicle Map. */
  static BareGrower ofEntries(Hazelcast programs) {
    return new BareGrower(programs, "ENTRIES", "No server: entries are put into Chronicle maps");
  }

  /** As if the maps themselves were shipped. */
  static BareGrower ofFiles(Hazelcast programs) {
    return new BareGrower(programs, "FILES", "No server: whole files are written, maps opened");
  }

  @Override
  public Growth grow(Entries entries, Path directory) throws IOException {
    List<String> command = new ArrayList<>(programs.source("BareCopy.java"));
    command.addAll(1, JVM_OPTIONS);
    command.add(way);
    command.add(Long.toString(entries.count() * 3L / 4));
    command.add(Integer.toString(Entries.VALUE_BYTES));
    command.add(directory.toString());
    String printed = HostCommand.runWithInput(TIME_MAX, "", command);
    String[] words = printed.strip().lines().toList().getLast().split(" ", -1);
    double copies = Long.parseLong(words[0]);
    double seconds = Long.parseLong(words[1]) / 1e9;
    return new Growth(copies, seconds, seconds, Long.parseLong(words[2]) / 1e3 / copies);
  }
}
