package io.starling.node.command.zset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Pages;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedSetCostTest {
  private static final int SIZE = 50_000;
  private static final FakeSegment LARGE = filled(SIZE, 12);

  private static FakeSegment filled(int size, int memberBytes) {
    FakeSegment segment = new FakeSegment(0);
    segment.pages().setPageBytes(Pages.PAGE_BYTES);
    Random random = new Random(1);
    for (int first = 0; first < size; first += 1_000) {
      List<String> command = new ArrayList<>(List.of("geoadd", "k"));
      for (int i = first; i < first + 1_000; i++) {
        command.add(String.valueOf(random.nextInt(50_000) / 1e3));
        command.add(String.valueOf(random.nextInt(50_000) / 1e3));
        command.add((i + "x".repeat(memberBytes)).substring(0, memberBytes));
      }
      assertEquals(Reply.number(1_000), segment.evaluate(command.toArray(String[]::new)));
    }
    return segment;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zadd k 1 new",
        "zincrby k 1e14 25000xxxxxxx",
        "zrem k 25001xxxxxxx",
        "zrank k 25002xxxxxxx",
        "zpopmin k",
        "zcount k 5 +inf",
        "zrangebyscore k -inf +inf limit 30000 2",
        "zremrangebyrank k 20000 20000",
        "zremrangebyscore k -inf +inf",
        "zintercard 2 k k limit 1",
        "zscan k 12345678",
        "geosearch k fromlonlat 20 20 byradius 30 km"
      })
  void aCommandOnFewMembersTouchesFewPages(String command) {
    int savepoint = LARGE.savepoint();
    long reads = LARGE.pages().reads();
    long written = LARGE.pages().writtenBytes();
    Reply reply = LARGE.evaluate(command.split(" ", -1));
    LARGE.rollBackTo(savepoint);
    assertFalse(
        reply instanceof Reply.Failure
            || List.of(Reply.NIL, Reply.EMPTY_ARRAY, Reply.number(0)).contains(reply));
    assertTrue(LARGE.pages().count() > 2_000);
    assertTrue(LARGE.pages().reads() - reads <= 12);
    assertTrue(LARGE.pages().writtenBytes() - written <= 8 * Pages.PAGE_BYTES);
  }

  @Test
  void aLongMemberIsStoredOnce() {
    assertTrue(filled(1_000, 500).pages().storedBytes() < 1_000 * 650);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 200})
  void removingNearlyAllCostsWhatIsKept(int memberBytes) {
    FakeSegment segment = filled(3_000, memberBytes);
    segment.evaluate("pexpire", "k", "500");
    segment.evaluate("zrangestore", "low", "k", "0", "4");
    segment.evaluate("zrangestore", "high", "k", "-5", "-1");
    long work = segment.work();

    assertEquals(Reply.number(2_990), segment.evaluate("zremrangebyrank", "k", "5", "-6"));

    assertTrue(segment.work() - work < 1_000);
    assertEquals(
        Words.show(segment.evaluate("zunion", "2", "low", "high", "withscores")),
        Words.show(segment.evaluate("zrange", "k", "0", "-1", "withscores")));
    assertEquals(Reply.number(5), segment.evaluate("zintercard", "2", "high", "k"));
    assertEquals(Reply.number(500), segment.evaluate("pttl", "k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zadd k # m",
        "zcount k # 2",
        "zrangebyscore k 0 #",
        "zunion 1 k weights #",
        "geoadd k 1 # m",
        "geosearch k fromlonlat 1 1 byradius # m"
      })
  void aLongNumberIsChargedByItsLength(String command) {
    FakeSegment segment = new FakeSegment(0);
    segment.evaluate(command.replace("#", "1." + "0".repeat(160_000)).split(" ", -1));
    assertTrue(segment.work() > 10_000);
  }

  @Test
  void eachLookupOfALongMemberIsCharged() {
    FakeSegment segment = new FakeSegment(0);
    segment.evaluate("zadd", "k", "1", "m".repeat(256_000));
    segment.evaluate("sadd", "s", "too", "many", "to", "be", "walked");
    segment.evaluate(("zdiff 101 k" + " s".repeat(100)).split(" ", -1));
    assertTrue(segment.work() > 100_000);
  }
}
