package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.node.command.Command;
import io.starling.node.command.spec.Trait;
import io.starling.node.sketch.FrequentItems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * The commands, keys and clients whose timed calls have taken most CPU time in about the last
 * minute. A node counts the calls of its own clients, wherever they ran. Any thread.
 */
public final class Expenses {
  /** Of the time, each second. */
  private static final double FORGOTTEN = 1.0 / 60;

  /** After so many seconds next to nothing is left. */
  private static final int SECONDS_MAX = 1_200;

  private static final int KEY_BYTES_MAX = 256;
  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();
  private static final double MILLIS_PER_SECOND_MIN = 0.01;

  /** What the time is summed by. */
  public enum Kind {
    COMMAND,
    KEY,
    CLIENT
  }

  /** CPU time for each second. */
  public record Expense(byte[] name, double millisPerSecond) {}

  private final Map<Kind, FrequentItems<byte[]>> millis = new EnumMap<>(Kind.class);
  private final LongSupplier nanoTime;
  private long agedNanos;

  Expenses(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.agedNanos = nanoTime.getAsLong();
    for (Kind kind : Kind.values()) {
      millis.put(kind, new FrequentItems<>(FORGOTTEN));
    }
  }

  /** The time of an EXEC is that of its commands, so it does not count itself. */
  void add(Command command, List<byte[]> arguments, CommandRecorder.Client client, long nanos) {
    if (command.has(Trait.EXEC)) {
      return;
    }
    byte[] key = command.keys().firstKey(arguments);
    // A pool's connections differ only in their ports.
    String host = client.address().substring(0, Math.max(0, client.address().lastIndexOf(':')));
    add(Kind.COMMAND, command.name().getBytes(UTF_8), nanos);
    add(Kind.CLIENT, (host + " " + client.name()).strip().getBytes(UTF_8), nanos);
    if (key != null) {
      add(Kind.KEY, key, nanos);
    }
  }

  private synchronized void add(Kind kind, byte[] name, long nanos) {
    age();
    byte[] kept = Arrays.copyOf(name, Math.min(name.length, KEY_BYTES_MAX));
    of(kind).add(Hashing.xxh3_64().hashBytesToLong(kept), kept, nanos / 1e6);
  }

  /** In no order. */
  public synchronized List<Expense> by(Kind kind) {
    age();
    List<Expense> all = new ArrayList<>();
    of(kind).forEach((_, name, recent, _) -> all.add(new Expense(name, recent * FORGOTTEN)));
    all.removeIf(expense -> expense.millisPerSecond() < MILLIS_PER_SECOND_MIN);
    return all;
  }

  private FrequentItems<byte[]> of(Kind kind) {
    return Objects.requireNonNull(millis.get(kind));
  }

  private void age() {
    long seconds = (nanoTime.getAsLong() - agedNanos) / SECOND_NANOS;
    agedNanos += seconds * SECOND_NANOS;
    for (int i = 0; i < Math.min(seconds, SECONDS_MAX); i++) {
      millis.values().forEach(FrequentItems::letSecondPass);
    }
  }
}
