package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WholeCollectionsCostTest {
  private record Cost(long work, long pageBytes, long heldBytes) {}

  /** A lookup also pays for a further level of the tree. */
  @Test
  void tenTimesTheElementsCostAboutTenTimesAsMuchAndFewBytesEach() {
    List<Cost> small = costs(1_200);
    List<Cost> large = costs(12_000);
    for (int i = 0; i < small.size(); i++) {
      String figures = WholeCollections.COMMANDS.get(i) + ": " + small.get(i) + ", " + large.get(i);
      assertTrue(large.get(i).work() <= 20 * small.get(i).work() + 1_000, figures);
      assertTrue(large.get(i).pageBytes() <= 20 * small.get(i).pageBytes() + 20_000, figures);
      assertTrue(large.get(i).heldBytes() <= 12_000 * 400, figures);
    }
  }

  private static List<Cost> costs(int size) {
    FakeSegment segment = new FakeSegment(1).onWorker();
    WholeCollections values = new WholeCollections(size);
    values.creation().forEach(command -> CommandTable.evaluate(segment, command));
    return WholeCollections.COMMANDS.stream()
        .map(line -> costOf(segment, values.words(line)))
        .toList();
  }

  private static Cost costOf(FakeSegment segment, List<byte[]> command) {
    segment.takeHeldMax();
    long work = segment.work();
    long pageBytes = pageBytesOf(segment);
    assertFalse(CommandTable.evaluate(segment, command) instanceof Reply.Failure);
    return new Cost(segment.work() - work, pageBytesOf(segment) - pageBytes, segment.takeHeldMax());
  }

  private static long pageBytesOf(FakeSegment segment) {
    return segment.pages().reads() * Pages.PAGE_BYTES + segment.pages().writtenBytes();
  }

  /** With pages of 64 bytes, a value buffers 128 KiB and a batch 1 MiB. */
  @Test
  void aRangeRemovalHoldsNoMoreThanABatch() {
    FakeSegment segment = new FakeSegment(1).onWorker();
    segment.pages().setPageBytes(64);
    List<String> add = new ArrayList<>(List.of("zadd", "k"));
    for (int i = 0; i < 50_000; i++) {
      add.addAll(List.of("" + i, "x".repeat(40) + i));
    }
    segment.evaluate(add.toArray(String[]::new));

    Cost cost = costOf(segment, Words.of("zremrangebyscore", "k", "0", "(33000"));

    assertTrue(cost.heldBytes() < 1_600_000, cost::toString);
    assertEquals(Reply.number(17_000), segment.evaluate("zcard", "k"));
    assertEquals(Reply.NIL, segment.evaluate("zscore", "k", "x".repeat(40) + 32_999));
    segment.assertPagesAreCounted("k");
  }

  @Test
  void aValueThatIsEmptiedAfterItPassedOnPagesIsFreedWhole() {
    FakeSegment segment = new FakeSegment(1);
    List<byte[]> command = new ArrayList<>(new WholeCollections(5_000).creation().get(1));
    CommandTable.evaluate(segment, command);
    command.set(0, Words.bytes("srem"));

    assertEquals(Reply.number(5_000), CommandTable.evaluate(segment, command));
    segment.assertDeletedPagesAreCounted();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_100, 15_000, 20_000})
  void manyPoppedMembersAreDistinctAndGone(int count) {
    FakeSegment segment = new FakeSegment(1).onWorker();
    CommandTable.evaluate(segment, new WholeCollections(20_000).creation().get(1));

    List<Reply> popped = ((Reply.Aggregate) segment.evaluate("spop", "s", "" + count)).items();

    List<byte[]> add = new ArrayList<>(Words.of("sadd", "s"));
    popped.forEach(member -> add.add(((Reply.Bulk) member).bytes()));
    assertEquals(Reply.number(count), CommandTable.evaluate(segment, add));
    assertEquals(Reply.number(20_000), segment.evaluate("scard", "s"));
  }
}
