package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.HeapSegmentStore;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompressedStringsTest {
  private final StoredSegment segment = new StoredSegment(new HeapSegmentStore());

  CompressedStringsTest() {
    segment.compression = Compression.YES;
    segment.pageBytes = 2048;
  }

  private static String rows(int count) {
    return IntStream.range(0, count)
        .mapToObj(row -> "<tr><td>" + row + "</td></tr>")
        .collect(Collectors.joining());
  }

  private boolean isCompressed(char key) {
    return segment.copy.header(Key.of(new byte[] {(byte) key})).isCompressed();
  }

  @Test
  void repliesAreThoseOfAPlainString() {
    StoredSegment plain = new StoredSegment(new HeapSegmentStore());
    plain.pageBytes = segment.pageBytes;
    for (String value : List.of(rows(100), rows(50_000))) {
      for (String command :
          List.of(
              "GET k",
              "STRLEN k",
              "GETRANGE k 1000 1009",
              "GETRANGE k 32760 32790",
              "GETBIT k 9001",
              "BITCOUNT k",
              "BITPOS k 1 100",
              "DUMP k",
              "OBJECT ENCODING k",
              "INCR k",
              "GETEX k EX 100",
              "APPEND k x; GET k",
              "SETRANGE k 700 x; GET k",
              "COPY k c REPLACE; GET c")) {
        assertEquals(plain.run("SET k " + value), segment.run("SET k " + value));
        assertTrue(isCompressed('k'));
        assertEquals(plain.run(command), segment.run(command), command);
      }
    }
  }

  @Test
  void memoryIsThatOfTheStoredForm() {
    String value = rows(5_000);
    segment.run("SET k " + value);
    assertTrue(Integer.parseInt(segment.run("MEMORY USAGE k")) < value.length() / 2);
    assertTrue(segment.copy.usedBytes() < value.length() / 2);
  }

  @Test
  void aLargeStringCountsAsLargeHoweverSmallItIsStored() {
    segment.run("SET k " + "x".repeat(16_384));
    assertTrue(segment.copy.holdsOnlySmallValues());
    segment.run("SET k " + "x".repeat(16_385));
    assertFalse(segment.copy.holdsOnlySmallValues());
    segment.run("DEL k");
    assertTrue(segment.copy.holdsOnlySmallValues());
  }

  @Test
  void aStringThatIsWrittenBackKeepsItsStoredForm() {
    segment.run("SET k " + rows(100));
    segment.compression = Compression.ALWAYS;
    segment.run("EXPIRE k 100");
    segment.run("RENAME k r");
    assertTrue(isCompressed('r'));
    segment.compression = Compression.YES;
    segment.run("APPEND r x");
    assertFalse(isCompressed('r'));
    segment.run("EXPIRE r 200");
    assertFalse(isCompressed('r'));
    segment.run("GET r; SET r " + rows(101));
    assertTrue(isCompressed('r'));
  }
}
