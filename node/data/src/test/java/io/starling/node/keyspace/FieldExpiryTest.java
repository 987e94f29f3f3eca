package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.segment.HeapSegmentStore;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldExpiryTest {
  private final StoredSegment segment = new StoredSegment(new HeapSegmentStore());

  private static String names(int from, int count, String suffix) {
    return count
        + IntStream.range(from, from + count)
            .mapToObj(i -> " f" + i + suffix)
            .collect(Collectors.joining());
  }

  /**
   * The clock also runs backwards, as after a failover. A field that was found expired stays so.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aHashAgreesWithAMapOfDeadlines(long seed) {
    Random random = new Random(seed);
    SortedMap<String, Long> model = new TreeMap<>();
    for (int step = 0; step < 600; step++) {
      segment.nowMillis += random.nextInt(20) == 0 ? -random.nextInt(150) : random.nextInt(30);
      model.values().removeIf(deadline -> deadline > 0 && deadline <= segment.nowMillis);
      change(random, model);
      assertEquals(String.valueOf(model.size()), segment.run("hlen h"), "step " + step);
      assertEquals(model.isEmpty() ? "0" : "1", segment.run("exists h"));
      for (String listing :
          List.of("hkeys h", "hrandfield h 500", "hscan h 0 count 500 novalues")) {
        assertEquals(
            List.copyOf(model.keySet()),
            Pattern.compile("f\\d+")
                .matcher(segment.run(listing))
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList(),
            listing);
      }
      String field = "f" + random.nextInt(200);
      assertEquals(
          "[" + model.getOrDefault(field, -2L) + "]",
          segment.run("hpexpiretime h fields 1 " + field));
    }
    segment.assertNoLeak();
  }

  private void change(Random random, Map<String, Long> model) {
    int from = random.nextInt(100);
    int count = 1 + random.nextInt(random.nextInt(6) == 0 ? 100 : 3);
    List<String> fields = IntStream.range(from, from + count).mapToObj(i -> "f" + i).toList();
    long deadline = segment.nowMillis + 1 + random.nextInt(200);
    long present = fields.stream().filter(model::containsKey).count();
    switch (random.nextInt(10)) {
      case 0 -> {
        assertEquals(
            String.valueOf(count - present),
            segment.run("hset h " + String.join(" 1 ", fields) + " 1"));
        fields.forEach(field -> model.put(field, -1L));
      }
      case 1 -> {
        assertEquals(String.valueOf(present), segment.run("hdel h " + String.join(" ", fields)));
        fields.forEach(model::remove);
      }
      case 2, 3 -> {
        segment.run("hpexpireat h " + deadline + " fields " + names(from, count, ""));
        fields.forEach(field -> model.replace(field, deadline));
      }
      case 4 -> {
        segment.run("hpersist h fields " + names(from, count, ""));
        fields.forEach(field -> model.replace(field, -1L));
      }
      case 5 -> {
        segment.run("hincrby h f" + from + " 1");
        model.putIfAbsent("f" + from, -1L);
      }
      case 6 -> segment.run("copy h other replace; rename other h");
      default -> {
        segment.run("hsetex h pxat " + deadline + " fields " + names(from, count, " 1"));
        fields.forEach(field -> model.put(field, deadline));
      }
    }
  }

  @Test
  void aReadAfterAMassExpiryDoesLittleWorkAndMaintenanceFreesTheRest() {
    segment.pageBytes = 1024;
    segment.run("hset h kept 1; hsetex h px 10 fields " + names(0, 3_000, " 1"));
    assertEquals(-1, segment.copy.nextExpiredRank(0, segment.nowMillis));
    segment.nowMillis += 10;
    assertNotEquals(-1, segment.copy.nextExpiredRank(0, segment.nowMillis));
    assertEquals("1", segment.run("hlen h"));
    assertTrue(segment.view.workUnits() < 5_000);
    assertEquals(3_000, segment.view.expiredFields());
    for (int step = 0; step < 12; step++) {
      CommandView cleanup = segment.newView();
      cleanup.maintenance().expireFields(List.of(Key.of("h")));
      segment.queue.add(cleanup.changes());
      segment.applyAll();
    }
    assertFalse(segment.copy.census().hasDeadlines());
    assertEquals("[kept, 1]", segment.run("hgetall h"));
    segment.assertNoLeak();
  }

  @Test
  void aHashEndsWithItsLastField() {
    segment.run("hsetex h px 10 fields " + names(0, 200, " 1"));
    segment.nowMillis += 10;
    assertEquals("1", segment.run("rpush h x"));
    assertEquals(
        List.of("hexpired", "del", "new", "rpush"),
        segment.view.effects().stream().map(effect -> ((Effect.KeyEvent) effect).name()).toList());
    segment.assertNoLeak();
  }

  @Test
  void belowLevelThreeNoDeadlineIsStored() {
    segment.level = FeatureLevel.DATA_TYPES;
    assertTrue(segment.run("hsetex h px 10 fields 1 f v").contains("feature level 3"));
    assertEquals("0", segment.run("exists h"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, EntryHeader.PAGED, EntryHeader.PAGED | EntryHeader.BATCH})
  void aRecordKeepsTheFlag(int others) {
    Entry head =
        Entry.of(
            new Version(1, 1),
            5,
            ValueType.HASH.flags() | EntryHeader.EXPIRING_FIELDS | others,
            new byte[FieldDeadlines.BYTES]);
    EntryRecord record = EntryRecord.of(Key.of("h"), head);
    assertEquals(head.header(), record.header());
    assertTrue(EntryRecord.isWellFormed(record.keyBytes, 0, record.end));
  }
}
