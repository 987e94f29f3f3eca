package io.starling.node.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.storage.id.KnownLayout;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Removes the keys that a segment holds again because it has lost its half of a transfer. It
 * precedes {@link LayoutOrders#restore}, so an interrupted sweep is repeated, and no key changes
 * its owner meanwhile.
 *
 * @param later runs a task in the router's loop
 * @param done is told whether all databases are swept
 */
public record ForeignKeySweep(
    SegmentRouter router, KnownLayout known, int segment, Executor later, Consumer<Boolean> done) {

  /** Only the latest layout may decide what is foreign. */
  public void start() {
    router.refreshLayout(
        0,
        known,
        reply -> {
          if (reply instanceof Reply.Failure) {
            done.accept(false);
          } else {
            step(0, 0);
          }
        });
  }

  private void step(int database, long cursor) {
    if (database == ClientContext.DATABASES) {
      done.accept(true);
      return;
    }
    List<byte[]> words =
        List.of(
            Misrouted.DROP_FOREIGN.getBytes(US_ASCII),
            Integers.format(segment),
            Integers.format(cursor));
    router.submit(
        new SegmentRequest(segment, words, Levels.DEFAULT)
            .in(ClientContext.DEFAULT.withDatabase(database).routedBy(known.get().version())),
        reply -> {
          if (reply instanceof Reply.Number(long next)) {
            later.execute(() -> step(next == 0 ? database + 1 : database, next));
          } else {
            done.accept(false);
          }
        });
  }
}
