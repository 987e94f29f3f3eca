package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.entry.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A segment with the real evaluators and wait queues. */
final class FakePrimary implements PrimaryState {
  final FakeSegment view = new FakeSegment(1_000);

  /** The keys that large requests hold. */
  final Set<Key> held = new LinkedHashSet<>();

  private final LongSupplier nanos;
  private final Consumer<WaiterId> wake;
  private WaitQueues waits;
  private int heldReplies;

  FakePrimary(LongSupplier nanos, Consumer<WaiterId> wake) {
    this.nanos = nanos;
    this.wake = wake;
    this.waits = newQueues();
  }

  private WaitQueues newQueues() {
    return new WaitQueues(nanos, wake, (key, type) -> view.typeOf(key) == type);
  }

  void beginEpoch() {
    waits.end();
    waits = newQueues();
  }

  /** Replies that wait for woken clients. */
  int heldReplies() {
    return heldReplies;
  }

  Reply evaluate(List<byte[]> arguments) {
    view.leadAs(this);
    view.setNow(1_000 + nanos.getAsLong() / 1_000_000);
    view.effects().clear();
    Reply reply = CommandTable.evaluate(view, arguments);
    for (Effect effect : view.effects()) {
      if (effect instanceof Effect.KeyEvent event) {
        waits.changed(new DatabaseKey(0, event.key()));
      }
    }
    WakeChain chain = waits.settle();
    if (chain != null) {
      heldReplies++;
      chain.whenDone(() -> heldReplies--);
    }
    return reply;
  }

  static String nameOf(List<byte[]> arguments) {
    return new String(arguments.getFirst(), US_ASCII);
  }

  static boolean isAttempt(List<byte[]> arguments) {
    return nameOf(arguments).startsWith(WaitRequest.ATTEMPT);
  }

  @Override
  public boolean isHeldByLargeRequest(DatabaseKey key) {
    return held.contains(key.key());
  }

  @Override
  public WaitQueues waits() {
    return waits;
  }

  @Override
  public WatchTable watches() {
    throw new AssertionError("nobody watches");
  }

  @Override
  public @Nullable Reply memoryRefusal() {
    return null;
  }
}
