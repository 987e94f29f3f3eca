package io.starling.chaos.simulation.client;

import io.starling.chaos.checker.Call;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What clients ask: few keys, some of them perhaps much more than others, or nearly always the same
 * one, so that they get in each other's way.
 */
final class Workload {
  private static final Levels ALL = new Levels(WriteLevel.ALL, ReadLevel.PRIMARY);
  private static final Levels ONE = new Levels(WriteLevel.ONE, ReadLevel.ONE);
  private static final int FLUSHES_MAX = 3;

  /** Of all questions, where there is a hot key. */
  private static final int PERCENT_HOTTEST = 80;

  private final List<KeySlot> slots = new ArrayList<>();
  private final TreeMap<String, KeySlot> used = new TreeMap<>();
  private final TreeMap<String, KeySlot> usedAtOne = new TreeMap<>();
  private final SegmentLayout layout;
  private final int segments;
  private final int percentAll;
  private final boolean setsDeadlines;
  private final boolean isSkewed;
  private final @Nullable KeySlot hottest;
  private int flushes;
  private long nextValue;

  Workload(RunCharacter character, RandomGenerator random) {
    this.layout = character.layout();
    this.segments = layout.segmentCount();
    this.setsDeadlines = !character.disksFill();
    this.percentAll = random.nextBoolean() ? 0 : random.nextInt(40);
    this.isSkewed = random.nextBoolean();
    int slotCount = random.nextInt(3, 13);
    KeyKind[] kinds = KeyKind.values();
    for (int i = 0; i < slotCount; i++) {
      String stem = "{" + random.nextInt(1000) + "}";
      int segment = layout.segmentOfKey(stem.getBytes(StandardCharsets.ISO_8859_1));
      slots.add(
          new KeySlot(kinds[i % kinds.length], segment, stem + i, partner(layout, segment) + i));
    }
    this.hottest = random.nextInt(3) == 0 ? slots.get(random.nextInt(slotCount)) : null;
  }

  /** A segment has many hash slots, and a batch may touch several of them. */
  private static String partner(SegmentLayout layout, int segment) {
    int number = 0;
    while (layout.segmentOfKey(partner(number).getBytes(StandardCharsets.ISO_8859_1)) != segment) {
      number++;
    }
    return partner(number);
  }

  private static String partner(int number) {
    return "{partner" + number + "}";
  }

  /** The next question of some client, drawn from a generator of its own. */
  Question next(RandomGenerator random) {
    return new Draw(random).question();
  }

  /** A random command on the keys of one group. */
  Question nextOn(KeySlot slot, List<String> keys, RandomGenerator random) {
    return new Draw(random).ask(slot, keys);
  }

  /** A read of every key that was ever used; of the keys of a group, together. */
  List<Question> readAll() {
    List<Question> reads = new ArrayList<>();
    used.forEach((key, slot) -> {
      if (slot.kind() != KeyKind.GROUP) {
        reads.add(read(slot, key));
      } else if (!slot.groupOf(key).isEmpty()) {
        reads.add(readTogether(slot, slot.groupOf(key)));
      }
    });
    usedAtOne.forEach((key, slot) -> reads.add(read(slot, key)));
    return reads;
  }

  /** Nobody will know whether a call on these keys happened. */
  void outcomeUnknown(List<String> keys) {
    KeySlot slot = used.get(keys.get(0));
    if (slot != null) {
      slot.outcomeUnknown();
    }
  }

  /** The slot of every key that was ever used. */
  SortedMap<String, KeySlot> used() {
    return used;
  }

  /** The same for keys that are only written at level one. */
  SortedMap<String, KeySlot> usedAtOne() {
    return usedAtOne;
  }

  private static Question read(KeySlot slot, String key) {
    return Question.of(
        slot.segment(), Levels.DEFAULT, new Call.Read(key), Question::value, "GET", key);
  }

  static Question readTogether(KeySlot slot, List<String> keys) {
    List<String> sorted = keys.stream().sorted().toList();
    List<String> words = new ArrayList<>(List.of("MGET"));
    words.addAll(sorted);
    return Question.of(
        slot.segment(),
        Levels.DEFAULT,
        new Call.BatchRead(sorted),
        Question::values,
        words.toArray(String[]::new));
  }

  /** One question. */
  private final class Draw {
    private final RandomGenerator random;

    Draw(RandomGenerator random) {
      this.random = random;
    }

    Question question() {
      int dice = random.nextInt(1000);
      if (dice < 3 && flushes < FLUSHES_MAX) {
        flushes++;
        int segment = random.nextInt(segments);
        return Question.flush(segment);
      }
      KeySlot slot = slot();
      if (dice < 30) {
        return atOne(slot.segment());
      }
      List<String> keys = slot.use();
      keys.forEach(key -> used.put(key, slot));
      return ask(slot, keys);
    }

    private KeySlot slot() {
      return hottest != null && random.nextInt(100) < PERCENT_HOTTEST
          ? hottest
          : slots.get(random.nextInt(isSkewed ? 1 + random.nextInt(slots.size()) : slots.size()));
    }

    /** Reads from any copy are not judged, and must do no harm. */
    private Question atOne(int segment) {
      int number = random.nextInt(4);
      KeySlot slot = KeySlot.of(partner(layout, segment) + "one" + number, segment);
      String key = slot.use().getFirst();
      usedAtOne.put(key, slot);
      if (random.nextBoolean()) {
        String value = "v" + nextValue++;
        Call write = new Call.Write(key, value);
        return Question.of(segment, ONE, write, Question::applied, "SET", key, value);
      }
      return number == 0 ? Question.unjudged(segment, ONE, "GET", key) : read(slot, key);
    }

    private Question ask(KeySlot slot, List<String> keys) {
      String key = keys.get(random.nextInt(keys.size()));
      int percent = random.nextInt(100);
      if (percent < 25) {
        return slot.kind() == KeyKind.GROUP ? readTogether(slot, keys) : read(slot, key);
      }
      if (percent < 35) {
        return delete(slot, key);
      }
      return switch (slot.kind()) {
        case REGISTER -> overwrite(slot, key);
        case COUNTER -> increment(slot, key);
        case LOG -> append(slot, key);
        case GROUP -> changeGroup(slot, keys, key);
        case EXPIRING -> setsDeadlines && percent < 80 ? setFor(slot, key) : overwrite(slot, key);
      };
    }

    private Levels levels() {
      return random.nextInt(100) < percentAll ? ALL : Levels.DEFAULT;
    }

    private Question delete(KeySlot slot, String key) {
      return Question.of(
          slot.segment(), levels(), new Call.Delete(key), Question::condition, "DEL", key);
    }

    private Question overwrite(KeySlot slot, String key) {
      String value = "v" + nextValue++;
      return switch (random.nextInt(4)) {
        case 0 ->
            Question.of(
                slot.segment(),
                levels(),
                new Call.Exchange(key, value),
                Question::value,
                "GETSET",
                key,
                value);
        case 1 ->
            Question.of(
                slot.segment(),
                levels(),
                new Call.SetIfAbsent(key, value),
                Question::condition,
                "SETNX",
                key,
                value);
        default ->
            Question.of(
                slot.segment(),
                levels(),
                new Call.Write(key, value),
                Question::applied,
                "SET",
                key,
                value);
      };
    }

    private Question increment(KeySlot slot, String key) {
      return Question.of(
          slot.segment(), levels(), new Call.Increment(key, 1), Question::value, "INCR", key);
    }

    private Question append(KeySlot slot, String key) {
      String suffix = nextValue++ + ";";
      return Question.of(
          slot.segment(),
          levels(),
          new Call.Append(key, suffix),
          Question::value,
          "APPEND",
          key,
          suffix);
    }

    /** What a multi-key DEL or MSETNX writes to one key depends on what it read of another. */
    private Question changeGroup(KeySlot slot, List<String> keys, String key) {
      return switch (random.nextInt(8)) {
        case 0, 1 -> deleteTogether(slot, keys);
        case 2 -> writeNeighbours(slot, keys, /* ifAbsent= */ true);
        case 3, 4 -> append(slot, key);
        default -> writeNeighbours(slot, keys, /* ifAbsent= */ false);
      };
    }

    private Question deleteTogether(KeySlot slot, List<String> keys) {
      List<String> words = new ArrayList<>(List.of("DEL"));
      words.addAll(keys);
      return Question.of(
          slot.segment(),
          levels(),
          new Call.BatchDelete(keys),
          Question::value,
          words.toArray(String[]::new));
    }

    /** Batches that overlap rest on each other. */
    private Question writeNeighbours(KeySlot slot, List<String> keys, boolean ifAbsent) {
      int first = random.nextInt(keys.size() - 1);
      String one = "v" + nextValue++;
      String other = "v" + nextValue++;
      TreeMap<String, String> values = new TreeMap<>();
      values.put(keys.get(first), one);
      values.put(keys.get(first + 1), other);
      return Question.of(
          slot.segment(),
          levels(),
          ifAbsent ? new Call.BatchSetIfAbsent(values) : new Call.BatchWrite(values),
          ifAbsent ? Question::condition : Question::applied,
          ifAbsent ? "MSETNX" : "MSET",
          keys.get(first),
          one,
          keys.get(first + 1),
          other);
    }

    private Question setFor(KeySlot slot, String key) {
      String value = "v" + nextValue++;
      int millis = random.nextInt(5, 1500);
      return Question.of(
          slot.segment(),
          levels(),
          new Call.WriteFor(key, value, Duration.ofMillis(millis)),
          Question::applied,
          "SET",
          key,
          value,
          "PX",
          Integer.toString(millis));
    }
  }

  void stopFlushing() {
    flushes = FLUSHES_MAX;
  }
}
