package io.starling.node.replication;

import static io.starling.node.command.Words.bytes;

import io.starling.node.command.Command;
import io.starling.node.command.Words;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.CheckedReads;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

/** Random calls on a few keys: of the commands that have a shortcut, and of others in between. */
final class RandomCalls {
  /** Every row of the command table that has a shortcut, the internal ones included. */
  static final List<Command> WITH_SHORTCUT =
      Stream.concat(CommandTable.all().stream(), CheckedReads.internal(CommandTable.all()).stream())
          .filter(row -> row.shortcut() != null)
          .map(row -> Objects.requireNonNull(CommandTable.forSegment(Words.of(row.name()))))
          .toList();

  /** Stored keys of system entries, and keys that only begin like them. */
  private static final List<String> ODD_KEYS =
      List.of(
          "",
          Words.text(StoredKeys.DATABASES.bytes()),
          Words.text(StoredKeys.GARBAGE.bytes()),
          Words.text(StoredKeys.head(1, Key.of("k0")).bytes()),
          Words.text(StoredKeys.DATABASES.bytes()).substring(0, 1),
          "k".repeat(300));

  private static final List<String> ODD_NUMBERS =
      List.of(
          "0",
          "-0",
          "00",
          "01",
          "+1",
          "-1",
          "-7",
          "",
          " 1",
          "1 ",
          "1.0",
          "1e3",
          "x",
          "/",
          ":",
          "999999999999999",
          "1000000000000000",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808");

  private static final List<String> ODD_OPTIONS =
      List.of("NX", "XX", "EX", "PX", "GET", "KEEPTTL", "PXAT", "AX", "X", "NXX", "", "5");

  private final Random random;

  RandomCalls(Random random) {
    this.random = random;
  }

  /** Fails for a command that is not known here, so that no shortcut goes untested. */
  List<byte[]> of(Command command) {
    String name = command.name();
    List<String> words = new ArrayList<>(List.of(anyCase(name), key()));
    switch (name) {
      case "get",
          "mget",
          "exists",
          "del",
          "unlink",
          "incr",
          "decr",
          "segment.mget",
          "segment.exists" -> {}
      case "incrby", "decrby" -> words.add(number());
      case "setex", "psetex" -> words.addAll(List.of(number(), value()));
      case "set" -> {
        words.add(value());
        for (int options = random.nextInt(4); options > 0; options--) {
          words.addAll(option());
        }
      }
      default -> throw new AssertionError("no calls for the shortcut of " + name);
    }
    return words.stream().map(Words::bytes).toList();
  }

  private List<String> option() {
    return switch (random.nextInt(5)) {
      case 0, 1 -> List.of(anyCase(pick(List.of("nx", "xx"))));
      case 2, 3 -> List.of(anyCase(pick(List.of("ex", "px"))), number());
      default -> List.of(pick(ODD_OPTIONS));
    };
  }

  /** A call that changes or shows what the shortcuts work on. */
  List<byte[]> other() {
    String key = key();
    return switch (random.nextInt(20)) {
      case 0 -> Words.of("HSET", key, "field", value());
      case 1 -> Words.of("RPUSH", key, "a".repeat(9_000), "b".repeat(9_000), "c".repeat(9_000));
      case 2 -> Words.of("SET", key, "v".repeat(pick(List.of(8_192, 8_193, 17_000))));
      case 3 -> Words.of("SETRANGE", key, "70000", "end");
      case 4 -> Words.of("APPEND", key, "1");
      case 5, 6 -> Words.of("PEXPIRE", key, number());
      case 7 -> Words.of("MSET", key, value(), key(), value());
      case 8 -> Words.of("RENAME", key, key());
      case 9 -> Words.of("segment.swapdb", "0", pick(List.of("1", "2")));
      case 10 -> Words.of(pick(List.of("segment.flush", "segment.flushall")));
      case 11 -> Words.of("segment.count");
      case 12, 13 -> Words.of("PTTL", key);
      case 14, 15 -> Words.of("STRLEN", key);
      case 16 -> Words.of("GETRANGE", key, "0", "5");
      default -> Words.of("OBJECT", pick(List.of("FREQ", "IDLETIME")), key);
    };
  }

  /** Adds 30 kB under other keys. */
  List<byte[]> ballast() {
    List<byte[]> call = new ArrayList<>(Words.of("MSET"));
    for (int i = 0; i < 10; i++) {
      call.addAll(List.of(bytes("ballast " + random.nextInt()), new byte[3_000]));
    }
    return call;
  }

  byte[] anyKey() {
    return bytes(key());
  }

  private String key() {
    return random.nextInt(5) == 0 ? pick(ODD_KEYS) : "k" + random.nextInt(6);
  }

  private String number() {
    return random.nextInt(5) == 0 ? pick(ODD_NUMBERS) : Integer.toString(1 + random.nextInt(12));
  }

  private String value() {
    return random.nextInt(4) > 0 ? number() : "v".repeat(random.nextInt(1 << random.nextInt(11)));
  }

  private String anyCase(String word) {
    return random.nextBoolean() ? word : word.toUpperCase(Locale.ROOT);
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
