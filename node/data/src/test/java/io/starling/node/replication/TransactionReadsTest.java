package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Pages;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages that a transaction needs are proportional to what it reads. */
@Tag("long")
class TransactionReadsTest {
  private static final int MIB = 1 << 20;
  private static final String ELEMENT = "x".repeat(500);
  private static final int ELEMENTS_PER_MIB = 2_000;

  /** At a later level, most of these requests would become large. */
  private final TransactionGroup cluster = new TransactionGroup(1, 4, FeatureLevel.DATA_TYPES);

  private int replies;
  private long replyBytes;

  @BeforeEach
  void countReplies() {
    cluster.pageBytes = Pages.PAGE_BYTES;
    cluster.lockReplies =
        locked -> {
          replies++;
          replyBytes += locked.getSerializedSize();
          return locked;
        };
  }

  private static String join(int from, int to, String separator, IntFunction<String> part) {
    return IntStream.range(from, to).mapToObj(part).collect(Collectors.joining(separator));
  }

  private void fill(String command, int mebibytes, IntFunction<String> element) {
    for (int i = 0; i < mebibytes; i++) {
      String elements = join(i * ELEMENTS_PER_MIB, (i + 1) * ELEMENTS_PER_MIB, " ", element);
      cluster.await(cluster.plain(0, command + " " + elements));
    }
  }

  private List<Reply> exec(String commands) {
    Reply reply = cluster.await(cluster.multi(commands));
    assertTrue(reply instanceof Reply.Array, reply::toString);
    return ((Reply.Array) reply).items();
  }

  private void assertTook(int repliesMax, int mebibytesMax) {
    assertTrue(
        replies <= repliesMax && replyBytes <= (long) mebibytesMax * MIB,
        replies + " replies with " + replyBytes + " bytes");
  }

  @Test
  void sixtyMebibytesAreSentOnceAndGuessedPagesDoNotExceedTheLimit() {
    fill("RPUSH b", 66, i -> ELEMENT);

    assertEquals(List.of(Reply.NIL, Reply.NIL), exec("GET a; LPOS b absent MAXLEN 120000"));
    assertTook(36, 64);
    String script = "return redis.call('LINDEX', 'b', 70000) or redis.call('LPOS', 'b', 'absent')";
    assertEquals(ELEMENT, cluster.show(cluster.eval(script)));
  }

  @Test
  void neededPagesAboveTheLimitAreRefused() {
    cluster.pageBytes = 16 * Pages.PAGE_BYTES;
    fill("RPUSH b", 68, i -> ELEMENT);

    assertTrue(cluster.show(cluster.multi("LPOS b absent")).contains("can read at most"));
  }

  @Test
  void manyLookupsSendEachPageOnce() {
    fill("HSET b", 4, i -> i + " " + ELEMENT);

    List<Reply> lengths = exec(join(0, 8_000, "; ", i -> "HSTRLEN b " + i));
    assertEquals(List.of(Reply.number(500)), lengths.stream().distinct().toList());
    assertTook(30, 5);
  }

  @Test
  void aValueThatNoTrialFindsIsReadAhead() {
    fill("HSET b", 4, i -> i + " " + ELEMENT);

    Reply values = exec("RENAME b {b}new; HVALS {b}new").getLast();
    assertEquals(8_000, ((Reply.Array) values).items().size());
    assertTook(50, 5);
  }

  @Test
  void aScriptThatComputesWithIndependentReadsNeedsFewRounds() {
    cluster.await(cluster.multi(join(0, 3_000, "; ", i -> "SET price:" + i + " " + i)));
    replies = 0;

    String script = "local t = 0 for i = 0, 2999 do t = t + redis.call('GET', 'price:' .. i) end";
    assertEquals("4498500", cluster.show(cluster.eval(script + " return t")));
    assertTook(16, 1);
  }

  @Test
  void guessedRepliesDoNotChangeTheResultOfAScriptThatFollowsLinks() {
    cluster.await(cluster.multi(join(0, 20, "; ", i -> "SET link:" + i + " " + (i + 1) % 20)));

    String script =
        "local i, t = 0, 0 repeat i = redis.call('GET', 'link:' .. i) + 0 t = t + i until i == 0";
    assertEquals("190", cluster.show(cluster.eval(script + " return t")));
  }

  @Test
  void keysThatOnlyGuessesLeadToDoNotCountTowardsTheLimit() {
    cluster.pageBytes = 2 * MIB;
    for (int i = 1; i <= 70; i++) {
      cluster.await(cluster.plain(0, "SETRANGE {b}" + i + " " + (MIB - 1) + " x"));
      cluster.await(cluster.plain(0, "SETRANGE {b}" + i + " 0 " + (i == 3 ? 1 : 0)));
    }

    String script =
        "for i = 1, 70 do "
            + "if tonumber(redis.call('GETRANGE', '{b}' .. i, 0, 0)) > 0 then return i end end";
    assertEquals("3", cluster.show(cluster.eval(script)));
  }

  @Test
  void anUnavailableSegmentFailsOnlyAScriptThatNeedsIt() {
    exec("SET b 0; SET c 1");
    cluster.closed = 2;

    String script =
        "for _, key in ipairs({'b', 'c', 'd'}) do "
            + "if redis.call('GET', key) + 0 == tonumber(ARGV[1]) then return key end end";
    assertEquals(
        "c", cluster.show(cluster.run(Words.of("EVAL", script, "0", "1"), new TreeMap<>())));
    String needed = cluster.show(cluster.run(Words.of("EVAL", script, "0", "2"), new TreeMap<>()));
    assertTrue(needed.contains("CLUSTERDOWN"), needed);
  }

  @Test
  void aSegmentOfThePreviousReleaseStillDeliversAllPages() {
    fill("RPUSH b", 3, i -> ELEMENT);
    cluster.lockReplies =
        locked -> locked.toBuilder().clearOmittedPages().clearTrialsDone().build();

    assertEquals(6_000, ((Reply.Array) exec("LRANGE b 0 -1").getFirst()).items().size());
  }
}
