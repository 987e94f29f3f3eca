package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction has one time. The keys b and c, in segments 0 and 1, have the same deadline. */
class TransactionExpiryTest {
  private static final int LIFETIME_MILLIS = 1_000;
  private static final int HOUR_MILLIS = 3_600_000;

  private final TransactionGroup cluster = new TransactionGroup(3);

  @BeforeEach
  void setKeys() {
    long deadline = cluster.group.now().wallMillis() + LIFETIME_MILLIS;
    cluster.await(cluster.multi("SET b 1 PXAT " + deadline + "; SET c 1 PXAT " + deadline));
  }

  private String exec(String commands) {
    return cluster.show(cluster.multi(commands));
  }

  /** The deadline passes in these segments as soon as a primary has sent this many lock replies. */
  private void expireAfter(int replies, int... segments) {
    int[] left = {replies};
    cluster.lockReplies =
        locked -> {
          if (--left[0] == 0) {
            for (int segment : segments) {
              cluster.aheadMillis[segment] = LIFETIME_MILLIS;
            }
          }
          return locked;
        };
  }

  @ParameterizedTest
  @ValueSource(ints = {-5_000, LIFETIME_MILLIS + 1})
  void theDriversClockDoesNotCount(int aheadMillis) {
    cluster.driverAheadMillis = aheadMillis;

    assertEquals("[1000, 1000]", exec("PTTL b; PTTL c"));
  }

  @ParameterizedTest
  @CsvSource({"999,'[1, 1]',1", "1000,'[-2, -2]',nil"})
  void theLatestClockOfThePrimariesCountsAndExpiredKeysStayGone(
      int aheadMillis, String lifetimes, String later) {
    cluster.aheadMillis[1] = aheadMillis;

    assertEquals(lifetimes, exec("PTTL b; PTTL c"));
    assertEquals(later, cluster.show(cluster.plain(0, "GET b")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 400, 20_000})
  void aHashEndsWithItsLastFieldAtTheSameTime(int valueBytes) {
    String write = "HSETEX {b}h PX " + LIFETIME_MILLIS + " FIELDS 1 f " + "v".repeat(valueBytes);
    assertEquals("1", cluster.show(cluster.plain(0, write)));
    cluster.aheadMillis[1] = LIFETIME_MILLIS - 1;
    assertEquals("[1, 1]", exec("GET c; EXISTS {b}h"));
    cluster.aheadMillis[1] = LIFETIME_MILLIS;
    assertEquals("[nil, 0, 1]", exec("GET c; EXISTS {b}h; LPUSH {b}h x"));
    cluster.assertNothingIsLeft();
  }

  @Test
  void whatAFullDiskCannotRemoveIsHidden() {
    assertEquals("1", cluster.show(cluster.plain(0, "HSETEX {b}h PX 500 FIELDS 1 f v")));
    TestNode primary = cluster.group.awaitPrimary(0);
    cluster.group.nodes.stream().filter(node -> !node.equals(primary)).forEach(TestNode::fillDisk);
    cluster.plain(0, "SET {b}refused 1");
    cluster.group.ticks(3);
    assertTrue(cluster.show(cluster.plain(0, "SET b 2")).contains("DISKFULL"));
    cluster.aheadMillis[0] = LIFETIME_MILLIS;

    assertEquals("[nil, 0, 0]", exec("GET a; EXISTS b; EXISTS {b}h"));
  }

  @Test
  void aKeyThatAnEarlierTransactionRemovedTakesItsTwinAlong() {
    cluster.aheadMillis[3] = LIFETIME_MILLIS;

    assertEquals("[nil, nil]", exec("GET a; GET b"));
    assertEquals("[nil, nil]", exec("GET b; GET c"));
  }

  @Test
  void aClockThatWasFarAheadRemovesNoKeysOnceItIsCorrected() {
    cluster.aheadMillis[3] = HOUR_MILLIS;
    exec("GET a; GET b");
    cluster.aheadMillis[3] = 0;
    cluster.await(cluster.plain(0, "SET b 2 PX 500"));

    assertEquals("[nil, 500]", exec("GET a; PTTL b"));
  }

  @Test
  void aKeyThatIsLockedInALaterRoundIsSeenWithItsTwin() {
    expireAfter(1, 1);
    String script = "return redis.call('GET', 'b') and redis.call('EXISTS', 'c') or 'neither'";

    assertEquals("neither", cluster.show(cluster.eval(script)));
    assertEquals("nil", cluster.show(cluster.plain(0, "GET b")));
  }

  @Test
  void theTimeStaysWhileNoKeyThatWasReadExpires() {
    cluster.lockReplies =
        locked -> {
          for (int segment = 0; segment < cluster.aheadMillis.length; segment++) {
            cluster.aheadMillis[segment]++;
          }
          return locked;
        };
    String script =
        "redis.call('GET', 'b') return redis.call('INCR', table.concat(redis.call('TIME')))";

    assertEquals("1", cluster.show(cluster.eval(script)));
  }

  @ParameterizedTest
  @CsvSource({
    "KEYS *,[[]]",
    "SCAN 0 COUNT 100,'[[0, []]]'",
    "RANDOMKEY,[nil]",
    "DBSIZE,[0]",
    "SET c 2; DBSIZE,'[OK, 1]'"
  })
  void scansAndCountsUseTheSameTime(String commands, String reply) {
    cluster.aheadMillis[1] = LIFETIME_MILLIS;

    assertEquals(reply, exec(commands));
    assertEquals("nil", cluster.show(cluster.plain(0, "GET b")));
  }

  @Test
  void aKeyThatAScanHasFoundDoesNotExpireBeforeItIsRead() {
    expireAfter(4, 0, 1, 2, 3);
    String script = "return redis.call('MGET', unpack(redis.call('KEYS', '*')))";

    assertEquals("[1, 1]", cluster.show(cluster.eval(script)));
  }

  @Test
  void aScanRemovesWhatItHidesAlsoBeyondTheSearchLimit() {
    long deadline = cluster.group.now().wallMillis() + LIFETIME_MILLIS;
    StringBuilder sets = new StringBuilder("GET b");
    for (int i = 0; i < 3_000; i++) {
      sets.append("; SET {b}").append(i).append(" 1 PXAT ").append(deadline);
    }
    exec(sets.toString());
    cluster.aheadMillis[1] = LIFETIME_MILLIS;

    assertEquals("[[]]", exec("KEYS *"));
    assertEquals("0", cluster.show(cluster.plain(0, "segment.count")));
  }

  @Test
  void aWatchedKeyExpiresAtTheSameTime() {
    assertThatAWatchedKeyExpires();
  }

  private void assertThatAWatchedKeyExpires() {
    String token = cluster.show(cluster.plain(0, "segment.watch  b"));
    cluster.aheadMillis[1] = LIFETIME_MILLIS;
    CompletableFuture<Reply> result =
        cluster.run(Words.of("GET", "c"), new TreeMap<>(Map.of(0, token)));

    assertEquals(Reply.NIL_ARRAY, cluster.await(result));
  }

  @Test
  void aRepeatedStepStillReportsTheKeysThatExpired() {
    exec("RPUSH {b}list" + " element".repeat(200) + "; PEXPIRE {b}list " + LIFETIME_MILLIS);
    cluster.repeated = Step::hasLock;
    cluster.aheadMillis[1] = LIFETIME_MILLIS;

    assertEquals("[nil, 0, 0]", exec("GET c; PERSIST {b}list; EXISTS {b}list"));
    cluster.assertNothingIsLeft();
  }

  @Test
  void aRepeatedStepStillReportsABrokenWatch() {
    cluster.repeated = Step::hasLock;

    assertThatAWatchedKeyExpires();
  }

  @ParameterizedTest
  @ValueSource(ints = {-HOUR_MILLIS, HOUR_MILLIS})
  void aWrongClockNeitherRemovesNorShortensKeysOfOtherSegments(int aheadMillis) {
    long deadline = cluster.group.now().wallMillis() + 700;
    cluster.aheadMillis[3] = aheadMillis;

    assertEquals("[[b, c], 2, 1000]", exec("KEYS *; DBSIZE; PTTL b"));
    assertEquals("[nil, OK, 1]", exec("GET a; SET d 1 PX 500; PEXPIREAT c " + deadline));
    assertEquals("1000", cluster.show(cluster.plain(0, "PTTL b")));
    assertEquals("700", cluster.show(cluster.plain(1, "PTTL c")));
    assertEquals("500", cluster.show(cluster.plain(2, "PTTL d")));
  }

  @Test
  void aSegmentThatJoinsLaterIgnoresTheTimeOfAWrongClock() {
    cluster.aheadMillis[3] = HOUR_MILLIS;
    String script = "return redis.call('INCR', 'a') and redis.call('PTTL', 'b')";

    assertEquals(
        "1000", cluster.show(cluster.run(Words.of("EVAL", script, "1", "a"), new TreeMap<>())));
  }

  @Test
  void noKeyExpiresWhereAnImportHoldsExpiry() {
    cluster.held = 0;
    cluster.aheadMillis[1] = LIFETIME_MILLIS;

    assertEquals("[1000, -2]", exec("PTTL b; PTTL c"));
    assertEquals("1", cluster.show(cluster.plain(0, "GET b")));
  }

  @Test
  void aScanDoesNotKeepTheTimeRising() {
    cluster.slowNetwork = true;
    // The first evaluation, on the driver's clock, must not name the right key by chance.
    cluster.driverAheadMillis = -1;
    String script =
        "redis.call('SCAN', 0, 'COUNT', 1) "
            + "return redis.call('INCR', '{d}' .. table.concat(redis.call('TIME')))";
    cluster.await(cluster.plain(0, "PEXPIRE b " + HOUR_MILLIS));

    assertEquals("1", cluster.show(cluster.eval(script)));
  }

  @Test
  void theTimeRisesWhenASegmentRemovesAKeyThatWasRead() {
    long deadline = cluster.group.now().wallMillis() + LIFETIME_MILLIS;
    expireAfter(1, 0);
    String script =
        "if redis.call('GET', 'b') then return redis.call('GET', '{b}next') end "
            + "local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000";

    assertEquals(String.valueOf(deadline), cluster.show(cluster.eval(script)));
  }

  @ParameterizedTest
  @ValueSource(ints = {LIFETIME_MILLIS + 1, HOUR_MILLIS})
  void onlyASegmentOfThePreviousReleaseItselfExpiresItsKeys(int aheadMillis) {
    cluster.steps = TransactionGroup::ofPreviousRelease;
    assertEquals("[1000, 1000]", exec("PTTL b; PTTL c"));
    cluster.driverAheadMillis = aheadMillis;

    assertEquals("[1, 1, 2]", exec("PTTL b; PTTL c; DBSIZE"));
    assertEquals("1000", cluster.show(cluster.plain(0, "PTTL b")));
    cluster.aheadMillis[0] = LIFETIME_MILLIS;
    assertEquals("[-2, 1]", exec("PTTL b; PTTL c"));
  }

  @Test
  void aWatchedKeyThatASegmentOfThePreviousReleaseFoundStays() {
    cluster.steps = TransactionGroup::ofPreviousRelease;
    String token = cluster.show(cluster.plain(0, "segment.watch  b"));
    cluster.driverAheadMillis = LIFETIME_MILLIS + 1;

    assertEquals(
        "2", cluster.show(cluster.run(Words.of("INCR", "b"), new TreeMap<>(Map.of(0, token)))));
  }
}
