package io.starling.node.importing.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.remote.Pipeline;
import io.starling.node.remote.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BatchApplierTest {
  private enum Fault {
    NONE,
    REFUSED,
    REPLY_LOST,
    LINK_LOST,
    DELAYED
  }

  /**
   * Logs the keys of INCR. A delayed transaction arrives just before the next EXEC, under its own
   * watch.
   */
  private static final class FaultyTarget implements Pipeline {
    final List<List<String>> commits = new ArrayList<>();
    final Deque<Fault> faults = new ArrayDeque<>();
    String offset = "0";
    int writesMax = 100;
    private int watched;
    private Runnable delayed = () -> {};

    @Override
    public List<Reply> exchange(List<List<byte[]>> commands) throws IOException {
      if (Translation.name(commands.getFirst()).equals("WATCH")) {
        watched = commits.size();
        return List.of(Reply.OK, Reply.Bulk.of(offset), Reply.OK);
      }
      delayed.run();
      int watch = watched;
      Reply unknown = Reply.failure(ErrorCode.UNKNOWN, "timeout");
      return List.of(
          switch (faults.isEmpty() ? Fault.NONE : faults.remove()) {
            case NONE -> exec(commands, watch);
            case REFUSED -> Reply.failure(ErrorCode.TRYAGAIN, "later");
            case REPLY_LOST -> {
              exec(commands, watch);
              yield unknown;
            }
            case LINK_LOST -> {
              exec(commands, watch);
              throw new EOFException();
            }
            case DELAYED -> {
              delayed = () -> exec(commands, watch);
              yield unknown;
            }
          });
    }

    private Reply exec(List<List<byte[]>> commands, int watch) {
      List<String> keys =
          commands.stream()
              .filter(command -> Translation.name(command).equals("INCR"))
              .map(command -> Translation.word(command, 1))
              .toList();
      if (watch != commits.size()) {
        return Reply.NIL_ARRAY;
      }
      if (keys.size() > writesMax || keys.contains("X")) {
        return Reply.failure(ErrorCode.EXECABORT, "Transaction discarded because of: too large");
      }
      commits.add(keys);
      offset = Translation.word(commands.get(commands.size() - 2), 2);
      return new Reply.Array(Collections.nCopies(commands.size() - 1, Reply.OK));
    }

    @Override
    public void reset() {}

    String applied() {
      return commits.stream().flatMap(List::stream).collect(Collectors.joining());
    }
  }

  private final List<String> reported = new ArrayList<>();
  private final FaultyTarget target = new FaultyTarget();
  private final BatchApplier applier =
      new BatchApplier(target, "offset", reported::add, reported::add);
  private long offset;

  /** A lower-case key is in one transaction with the key before it. */
  private void apply(String keys) throws IOException {
    applier.apply(
        keys.chars()
            .mapToObj(key ->
                new SourceWrite(
                    ++offset,
                    0,
                    Character.isLowerCase(key),
                    List.of(RespClient.words("INCR", Character.toString(key)))))
            .toList());
  }

  @Test
  void appliesEachWriteOnceAndTransactionsWholeUnderEveryThreeFaults() throws IOException {
    Fault[] all = Fault.values();
    for (int i = 0; i < 125; i++) {
      List<Fault> faults = List.of(all[i % 5], all[i / 5 % 5], all[i / 25]);
      target.faults.addAll(faults);
      apply("ABcdEF");
      apply("G");
      apply("H");
      assertEquals("ABCDEFGH".repeat(i + 1), target.applied(), faults.toString());
    }
    target.commits.forEach(keys -> assertEquals(keys.contains("B"), keys.contains("D")));
    assertTrue(applier.repliesLost());
    assertEquals(List.of(), reported);
  }

  @Test
  void stopsAtAGapAndAtAnOffsetThatItNeverSent() throws IOException {
    apply("AB");
    for (String wrong : List.of("3", "1", "0")) {
      target.offset = wrong;
      assertThrows(ImportStoppedException.class, () -> apply("CD"));
    }
    assertEquals("AB", target.applied());
  }

  @Test
  void namesTheOneWriteThatIsRefused() throws IOException {
    apply("ABXCD");
    assertEquals("ABCD", target.applied());
    assertLinesMatch(List.of("INCR .*X.*too large"), reported);
  }

  @Test
  void saysWhenItSplitsATransaction() throws IOException {
    target.writesMax = 2;
    apply("Abcde");
    assertEquals("ABCDE", target.applied());
    assertLinesMatch(List.of("Applying a transaction of 5 commands in parts.*"), reported);
  }
}
