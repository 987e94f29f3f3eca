package io.starling.node.replication;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.CommandServices;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.AppendWanted;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeltaReplicationTest implements CommandServices {
  private final Random random = new Random(1);
  private Ensemble ensemble;

  @Override
  public Compression compression() {
    return Compression.YES;
  }

  private void start(int level) {
    ensemble = Ensemble.atLevel(level, "abc");
    ensemble.actor('a').use(this);
    ensemble.awaitServing('a');
    ensemble.submit('a', "SET session " + word(10_000));
    ensemble.submit('a', "SET page " + "<li>item</li>".repeat(800));
    ensemble.submit('a', "SET log " + word(2_000));
    ensemble.submit('a', "HSET hash " + words(40, 50));
    ensemble.submit('a', "RPUSH list " + words(200, 100));
    ensemble.submit('a', "SADD set " + words(300, 20));
    ensemble.submit(
        'a',
        "ZADD board "
            + IntStream.range(0, 200).mapToObj(i -> i + " " + word(20)).collect(joining(" ")));
  }

  private String word(int length) {
    return random.ints(length, 'a', 'z' + 1).mapToObj(Character::toString).collect(joining());
  }

  private String words(int count, int length) {
    return IntStream.range(0, count).mapToObj(_ -> word(length)).collect(joining(" "));
  }

  private <M> List<M> sentToC(String command, Class<M> kind) {
    ensemble.hold("a>c");
    ensemble.submit('a', command);
    List<M> sent = ensemble.onTheWay("a>c", kind);
    ensemble.release("a>c");
    return sent;
  }

  private void assertCopiesAreEqual() {
    assertEquals(ensemble.replica('a').copy().root(), ensemble.replica('b').copy().root());
    assertEquals(ensemble.replica('a').copy().root(), ensemble.replica('c').copy().root());
  }

  @ParameterizedTest
  @CsvSource({
    "EXPIRE session 10#, 50",
    "EXPIRE page 10#, 50",
    "APPEND log line#, 50",
    "HINCRBY hash visits 1, 150",
    "RPUSH list #-of-the-elements, 150",
    "SADD set member-#, 200",
    "ZADD board #.5 member-#, 350"
  })
  void aSmallChangeTravelsAsFewBytes(String command, int meanBytesMax) {
    start(FeatureLevel.LATEST);
    int bytes = 0;
    for (int i = 0; i < 20; i++) {
      String next = command.replace("#", Integer.toString(7 * i));
      bytes += sentToC(next, AppendDelta.class).getFirst().delta().size();
    }
    assertTrue(bytes / 20 <= meanBytesMax, bytes / 20 + " bytes");
    assertCopiesAreEqual();
  }

  @Test
  void theReleaseBeforeGetsNoDeltaAndNoCompressedString() {
    start(FeatureLevel.RESILIENT);
    assertEquals(1, sentToC("EXPIRE session 100", Append.class).size());
    Key page = Key.of(new byte[] {'p', 'a', 'g', 'e'});
    assertFalse(ensemble.replica('c').copy().header(page).isCompressed());
    start(FeatureLevel.LATEST);
    assertTrue(ensemble.replica('c').copy().header(page).isCompressed());
  }

  @Test
  void aBackupWithoutTheBaseGetsWholeWritesUntilItHasCaughtUp() {
    start(FeatureLevel.LATEST);
    ensemble.cutOff('c');
    ensemble.submit('a', "APPEND log 1");
    ensemble.mend();
    ensemble.hold("c>a");
    ensemble.submit('a', "APPEND log 2");
    assertEquals(1, ensemble.onTheWay("c>a", AppendWanted.class).size());
    ensemble.release("c>a");
    assertEquals(1, sentToC("APPEND log 3", Append.class).size());
    ensemble.pass(300);
    assertCopiesAreEqual();
    assertEquals(1, sentToC("APPEND log 4", AppendDelta.class).size());
    assertCopiesAreEqual();
  }

  @Test
  void aLateDeltaIsNotSentAgainWhole() {
    start(FeatureLevel.LATEST);
    ensemble.hold("a>c");
    ensemble.submit('a', "EXPIRE session 100");
    ensemble.pass(400);

    assertEquals(List.of(), ensemble.onTheWay("a>c", Append.class));
    ensemble.release("a>c");
    assertCopiesAreEqual();
    assertEquals(1, sentToC("EXPIRE session 200", AppendDelta.class).size());
  }

  @Test
  void aLostDeltaIsSentAgain() {
    start(FeatureLevel.LATEST);
    ensemble.cutOff('c');
    ensemble.submit('a', "EXPIRE session 100");
    ensemble.mend();
    ensemble.pass(300);

    assertCopiesAreEqual();
  }
}
