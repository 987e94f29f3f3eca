package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReceiptsTest {
  private final FakeSegment view = new FakeSegment(1_000);

  static String describe(Reply reply) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      return items.stream().map(ReceiptsTest::describe).toList().toString();
    }
    if (reply instanceof Reply.Scalar(var kind, byte[] text)) {
      return kind + " " + new String(text, US_ASCII);
    }
    return reply instanceof Reply.Bulk(byte[] bytes)
        ? new String(bytes, US_ASCII)
        : reply.toString();
  }

  private Reply attempt(long serial, String command) {
    return CommandTable.evaluate(view, Pops.attempt(serial, command));
  }

  private Reply recall(long serial) {
    return CommandTable.evaluate(view, Pops.recall(serial));
  }

  @Test
  void theReplyOfEveryKindOfPopIsRecalled() {
    view.evaluate("RPUSH l a b c d e f".split(" "));
    view.evaluate("ZADD z 1.5 a 2 b 3 c inf d".split(" "));
    long serial = 0;
    for (String pop :
        List.of(
            "BLPOP l 0",
            "BRPOP l 0",
            "BLMPOP 0 1 l LEFT COUNT 2",
            "BLMOVE l m LEFT LEFT 0",
            "BRPOPLPUSH l m 0",
            "BZPOPMIN z 0",
            "BZPOPMAX z 0",
            "BZMPOP 0 1 z MIN COUNT 2")) {
      assertEquals(describe(attempt(++serial, pop)), describe(recall(serial)), pop);
    }
    assertEquals(Reply.number(0), view.evaluate("EXISTS", "l", "z"));
  }

  @Test
  void anAttemptThatArrivesAfterItsRecallTakesNothing() {
    view.evaluate("RPUSH", "l", "a");
    assertEquals(Receipts.TOOK_NOTHING, recall(1));
    assertInstanceOf(Reply.Failure.class, attempt(1, "BLPOP l 0"));
    assertEquals("[l, a]", describe(attempt(2, "BLPOP l 0")));
  }

  @Test
  void aReplyThatIsTooLargeToKeepIsNotMistakenForNothing() {
    view.evaluate("RPUSH", "l", "e".repeat(Receipts.REPLY_BYTES_MAX));
    assertInstanceOf(Reply.Array.class, attempt(1, "BLPOP l 0"));
    assertInstanceOf(Reply.Failure.class, recall(1));
  }
}
