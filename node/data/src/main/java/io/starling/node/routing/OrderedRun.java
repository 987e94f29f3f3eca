package io.starling.node.routing;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run of a {@link ConnectionOrder}. It is never held. */
final class OrderedRun extends Unfinished implements RunReceiver {
  private final RequestRun run;
  private final RunReceiver receiver;
  private final boolean endsWithReplies;
  private long unfinished;
  private long unanswered;
  private long evaluated;

  /** Once a request was refused as stale, those without a reply go on as entries. */
  private @Nullable OrderedRequest @Nullable [] singles;

  OrderedRun(ConnectionOrder order, RequestRun run, RunReceiver receiver, boolean endsWithReplies) {
    super(
        order,
        run.command(),
        RequestKinds.of(run.command(), List.of()),
        order.takePositions(run.size()),
        run.origin().context());

    this.run = run;
    this.receiver = receiver;
    this.endsWithReplies = endsWithReplies;
    this.unfinished = run.all();
    this.unanswered = unfinished;
  }

  @Override
  boolean isAnswered() {
    return unanswered == 0;
  }

  @Override
  boolean isOnlyIn(int segment) {
    return IntStream.range(0, run.size()).allMatch(index -> run.segment(index) == segment);
  }

  @Override
  boolean isInAny(BitSet segments) {
    return IntStream.range(0, run.size()).map(run::segment).anyMatch(segments::get);
  }

  /** The entries stand before the run, which stays only if its reads may be repeated. */
  private @Nullable OrderedRequest[] split() {
    @Nullable OrderedRequest[] entries = new OrderedRequest[run.size()];
    for (; unanswered != 0; unanswered &= unanswered - 1) {
      int index = Long.numberOfTrailingZeros(unanswered);
      OrderedRequest entry =
          new OrderedRequest(
              order,
              run.request(index),
              new RunReceiver.One(receiver, run, index),
              /* endsWithReply= */ true,
              position + index);
      entry.followsLoss = followsLoss;
      entry.lossesKnown = lossesKnown;
      entry.previous = previous;
      entry.next = this;
      if (previous != null) {
        previous.next = entry;
      }
      previous = entry;
      entries[index] = entry;
    }
    if (endsWithReplies) {
      finish();
    }
    return entries;
  }

  @Override
  boolean blocks(int laterSegment, int laterKind) {
    if (!blocks(/* sameSegment= */ kind == RequestKinds.READ, laterKind)) {
      return false;
    }
    for (long left = unfinished & ~evaluated; left != 0; left &= left - 1) {
      if (blocks(run.segment(Long.numberOfTrailingZeros(left)) == laterSegment, laterKind)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void evaluated(int index) {
    if (endsWithReplies && kind == RequestKinds.READ) {
      evaluated |= 1L << index;
      order.resumeIfHeld();
    }
  }

  @Override
  public void receive(long answered) {
    long failed = singles == null ? run.failed(answered) : 0;
    if (failed != 0 && hasStale(failed)) {
      singles = split();
    }
    @Nullable OrderedRequest[] entries = singles;
    if (entries == null) {
      receiveTogether(answered, failed);
      return;
    }
    for (long left = answered; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      Objects.requireNonNull(entries[index]).receive(run.reply(index));
    }
  }

  private boolean hasStale(long failed) {
    return IntStream.range(0, run.size())
        .anyMatch(index -> (failed >>> index & 1) != 0 && Misrouted.isStale(run.reply(index)));
  }

  private void receiveTogether(long answered, long failed) {
    unanswered &= ~answered;
    for (long left = failed; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      order.noteFailure(this, run.segment(index), (Reply.Failure) run.reply(index));
    }
    unfinished &= endsWithReplies ? ~answered : -1L;
    if (unfinished == 0) {
      finish();
    } else {
      order.resumeIfHeld();
    }
    receiver.receive(answered);
  }

  @Override
  public void took(int index, long nanos) {
    receiver.took(index, nanos);
  }

  @Override
  public long connection() {
    return receiver.connection();
  }

  @Override
  public long position(int index) {
    return position + index;
  }

  @Override
  public int lossesKnown(int index) {
    return lossesKnownIn(run.segment(index));
  }

  @Override
  public boolean reserve(int index, long replyBytes) {
    return receiver.reserve(index, replyBytes);
  }
}
