package io.starling.node.client.keys;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRouter;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each round trip brings the answers to all open questions, the latest first. */
class ReadAheadTest {
  private static final SegmentLayout LAYOUT = new SegmentLayout(256);
  private static final int[] ALL = IntStream.range(0, 256).toArray();

  private final List<Runnable> open = new ArrayList<>();
  private final List<String> replies = new ArrayList<>();
  private int questions;
  private int widest;

  private SegmentRouter answering(IntFunction<Reply> answers) {
    return (request, reply) -> open.add(() -> reply.receive(answers.apply(request.segment())));
  }

  private int roundTrips() {
    int count = 0;
    for (; !open.isEmpty(); count++) {
      List<Runnable> answers = List.copyOf(open);
      open.clear();
      questions += answers.size();
      widest = Math.max(widest, answers.size());
      answers.reversed().forEach(Runnable::run);
    }
    return count;
  }

  private static Reply key(int segment) {
    return Reply.Bulk.of("key:" + segment);
  }

  private static Reply lastPage(int segment) {
    return Reply.array(Reply.Bulk.of("0"), Reply.array(key(segment)));
  }

  private int scan(int count, IntFunction<Reply> answers) {
    List<byte[]> arguments =
        Stream.of("SCAN", "0", "COUNT", Integer.toString(count)).map(WholeKeyspace::ascii).toList();
    new ScanStep(answering(answers), LAYOUT, ALL, arguments, Levels.DEFAULT)
        .from(ScanCursor.START, this::receive);
    return roundTrips();
  }

  private void receive(Reply reply) {
    replies.add(show(reply));
  }

  private static String show(Reply reply) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      return items.stream().map(ReadAheadTest::show).toList().toString();
    }
    return reply instanceof Reply.Bulk(byte[] text) ? new String(text, US_ASCII) : reply.toString();
  }

  private static List<String> scanned(String cursor, int segments) {
    List<Reply> keys = IntStream.range(0, segments).mapToObj(ReadAheadTest::key).toList();
    return List.of(show(Reply.array(Reply.Bulk.of(cursor), new Reply.Array(keys))));
  }

  @Test
  void aScanOfAllSegmentsTakesFewRoundTripsAndKeepsTheirOrder() {
    assertTrue(scan(1_000, ReadAheadTest::lastPage) <= 13);
    assertEquals(scanned("0", 256), replies);
    assertEquals(256, questions);
    assertEquals(SegmentSweep.WINDOW, widest);
  }

  @Test
  void aShortScanAsksNoMoreThanItNeeds() {
    assertTrue(scan(10, ReadAheadTest::lastPage) <= 5);
    assertEquals(scanned(ScanCursor.START.startOf(10).format(LAYOUT), 10), replies);
    assertEquals(10, questions);
  }

  @Test
  void anErrorCountsOnlyIfTheScanReachesIt() {
    Reply down = Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
    scan(10, segment -> segment < 10 ? lastPage(segment) : down);
    assertEquals(scanned(ScanCursor.START.startOf(10).format(LAYOUT), 10), replies);
    replies.clear();
    scan(10, segment -> segment == 8 ? down : lastPage(segment));
    assertEquals(List.of(show(down)), replies);
  }

  @Test
  void aRandomKeyOfAnEmptyDatabaseTakesFewRoundTrips() {
    new RandomKeySearch(answering(_ -> Reply.NIL), ALL, Levels.DEFAULT, this::receive)
        .start(new Random(1));
    assertTrue(roundTrips() <= 13);
    assertEquals(List.of(show(Reply.NIL)), replies);
    assertEquals(256, questions);
  }
}
