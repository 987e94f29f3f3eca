package io.starling.chaos.serializability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.chaos.serializability.Anomaly.Kind;
import io.starling.chaos.serializability.ListOperation.Append;
import io.starling.chaos.serializability.ListOperation.Read;
import io.starling.chaos.serializability.ListTransaction.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SerializabilityCheckerTest {
  /**
   * Transactions are separated by semicolons. {@code x+1} appends, {@code x=12} reads two elements,
   * and {@code @5} is the time of one that does not overlap all others.
   */
  private static List<ListTransaction> parse(String history) {
    return Stream.of(history.split("; ")).map(SerializabilityCheckerTest::transaction).toList();
  }

  private static ListTransaction transaction(String text) {
    Status status = Status.COMMITTED;
    long sent = 0;
    long ended = 9;
    List<ListOperation> operations = new ArrayList<>();
    for (String word : text.split(" ", -1)) {
      if (word.startsWith("@")) {
        sent = Long.parseLong(word.substring(1));
        ended = sent;
      } else if (word.contains("+")) {
        operations.add(new Append(word.substring(0, 1), word.substring(2)));
      } else if (word.contains("=")) {
        operations.add(
            new Read(
                word.substring(0, 1), word.chars().skip(2).mapToObj(Character::toString).toList()));
      } else {
        status = Status.valueOf(word);
      }
    }
    return new ListTransaction(status, sent, ended, operations);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "serial, @1 x+1 y+1; @2 x=1 y+2; @3 y=12",
    "concurrent, x+1; x+2; x=21; x=; x=2",
    "own appends, x= x+1 x=1 x+2",
    "append that nobody read, x= x+1; x=; x+2",
    "equal times, @1 x+1; @1 x=",
    "aborted, ABORTED @1 x+1; @2 x=",
    "unknown and never applied, UNKNOWN @1 x+1 y+1; @2 x= y=",
    "unknown and applied late, UNKNOWN @1 x+1 y+1; @2 x=; @3 x=1 y=1"
  })
  void acceptsAGoodHistory(String name, String history) {
    assertEquals(Optional.empty(), SerializabilityChecker.check(parse(history)), name);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "element of another list, y+1; x=1, UNWRITTEN_ELEMENT",
    "aborted read, ABORTED x+1; x=1, ABORTED_READ",
    "applied twice, UNKNOWN x+1; x=11, DUPLICATE_APPEND",
    "first append missing, x+1 x+2; x=2, PARTIAL_APPEND",
    "interleaved appends, x+1 x+2; x+3; x=132, PARTIAL_APPEND",
    "diverged copies, x+1; x+2; x=12; x=21, INCOMPATIBLE_ORDER",
    "intermediate read, x+1 x+2; x=1, INTERMEDIATE_READ",
    "own append missed, x+1 x=, INTERNAL_READ",
    "own append foreseen, x=1 x+1, INTERNAL_READ",
    "write cycle, x+1 y+1; x+2 y+2; x=12; y=21, CYCLE",
    "circular information flow, x+1 y=1; y+1 x=1, CYCLE",
    "read skew, x+1 y+1; x=1 y=, CYCLE",
    "unrepeatable read, x+1; x= x=1, CYCLE",
    "write skew, x= y+1; y= x+1, CYCLE",
    "lost update, x= x+1; x= x+2, CYCLE",
    "long fork, x+1; y+1; x=1 y=; x= y=1, CYCLE",
    "stale read, @1 x+1; @2 x=; @3 x=1, CYCLE",
    "lost append, @1 x+1; @2 x+2; x=2, CYCLE",
    "read from the future, @1 x=1; UNKNOWN @2 x+1, CYCLE",
    "unknown and half applied, UNKNOWN x+1 y+1; @1 x=1; @2 y=, CYCLE"
  })
  void namesTheAnomalyOfABadHistory(String name, String history, Kind kind) {
    assertEquals(
        Optional.of(kind), SerializabilityChecker.check(parse(history)).map(Anomaly::kind), name);
  }

  @Test
  void refusesAHistoryWithAmbiguousElements() {
    assertThrows(
        IllegalArgumentException.class, () -> SerializabilityChecker.check(parse("x+1; x+1")));
  }

  @Test
  @Timeout(30)
  void reducesALongHistoryToTheTwoTransactionsAtFault() {
    List<ListTransaction> history = new ArrayList<>(parse("@0 x+1"));
    for (int i = 1; i < 50_000; i++) {
      history.add(transaction("@" + i + (i < 25_000 ? " x=1 y=" : " y+" + i)));
    }
    assertEquals(Optional.empty(), SerializabilityChecker.check(history));
    history.add(transaction("@50000 x="));
    assertEquals(
        """
        CYCLE: 2 transactions
          T0 COMMITTED 0..0 ns [append x 1]
            rt: ended before the start of T50000
          T50000 COMMITTED 50000..50000 ns [read x []]
            rw: read x without the append of T0\
        """,
        SerializabilityChecker.check(history).orElseThrow().toString());
  }
}
