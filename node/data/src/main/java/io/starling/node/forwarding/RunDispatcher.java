package io.starling.node.forwarding;

import io.starling.node.command.Command;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.SentRuns.Sent;
import io.starling.node.replication.LeaseReads;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of runs in order: by their shortcuts, or by forwarding them together, while
 * nothing of their connection waits here; otherwise one by one, like any other request. Belongs to
 * its event loop.
 */
public final class RunDispatcher {
  /** The rest of the event loop. */
  public interface Loop {
    /** The shortcut of a command, if it has one and no keyspace events are wanted. */
    @Nullable Shortcut shortcutOf(Command command);

    ShortcutOutcome shortcut(
        RequestRun run, int index, @Nullable Shortcut shortcut, Deferral deferral, Now now);

    /**
     * Whether a small request would pass admission control.
     *
     * @param from null for a client of this node
     */
    boolean admitsAtOnce(@Nullable NodeId from, long connection);

    /** Passes a request of a client of this node through admission control. */
    void offer(SegmentRequest request, ReplyReceiver receiver, Now now);

    void offer(NodeId from, Forward forward, Now now);

    /** A receiver that also counts the latency and errors of a client's request. */
    ReplyReceiver observe(int segment, ReplyReceiver receiver, Now now);

    /** Counts the same of a request that began at that time, and has just been answered. */
    void observe(int segment, Reply reply, Now now);

    /** One request has met a bug; the next is served all the same. */
    void failed(RuntimeException bug);
  }

  private final RequestDispatcher dispatcher;
  private final DispatcherHost host;
  private final Loop loop;

  public RunDispatcher(RequestDispatcher dispatcher, Loop loop) {
    this.dispatcher = dispatcher;
    this.host = dispatcher.host();
    this.loop = loop;
  }

  /** Serves some requests of a client of this node. */
  public void serve(RequestRun run, long requests, RunReceiver replies, Now now) {
    new OfClient(run, replies, now).serve(requests);
  }

  /** Serves some requests that another node forwarded. */
  public void serveForwarded(NodeId from, ForwardedRun forwarded, long requests, Now now) {
    new OfPeer(from, forwarded, now).serve(requests);
  }

  /**
   * Takes what came back for a forwarded request. {@link #endAnswers} must follow, after any number
   * of these.
   */
  public void answered(ForwardMessage message, Now now) {
    if (message instanceof Took(long id, long nanos)) {
      endAnswers();
      dispatcher.forwarded().took(id, nanos);
      return;
    }
    if (message instanceof EarlyAnswer early) {
      endAnswers();
      // An earlier write might still end as unknown, and no later one may then have succeeded.
      if (dispatcher.forwarded().isSoleWrite(early.id())
          && host.hasAcknowledged(early.segment(), early.write())) {
        answered(new Answer(early.id(), early.reply()), now);
      }
      return;
    }
    Sent sent =
        message instanceof Answer answer && !(answer.reply() instanceof Reply.Failure)
            ? dispatcher.forwarded().collect(answer)
            : null;
    if (sent == null) {
      endAnswers();
      dispatcher.answered(message, now);
    } else {
      host.heard(sent.to(), now);
    }
  }

  /** Delivers the answers so far; those of one run go together. */
  public void endAnswers() {
    dispatcher.forwarded().deliverCollected();
  }

  /** The requests of a run that belong to this loop. */
  private abstract class Part implements Deferral, WaitingRun.Owner {
    final RequestRun run;
    final Now now;
    private @Nullable WaitingRun committing;

    Part(RequestRun run, Now now) {
      this.run = run;
      this.now = now;
    }

    /** Whether no earlier request waits here that the next must not pass. */
    abstract boolean isClear();

    /** Takes a request on its own. */
    abstract void offer(int index);

    /** Has a backup here answer a request that no shortcut of a primary has taken. */
    ShortcutOutcome readByLease(int index, @Nullable Shortcut shortcut, ShortcutOutcome otherwise) {
      return otherwise;
    }

    /** Whether a request will be forwarded by {@link #forwardAll}. */
    boolean forwardsLater(int index) {
      return false;
    }

    void forwardAll() {}

    @Override
    public final BrokenLines brokenLines() {
      return dispatcher.brokenLines();
    }

    /** Its turns follow those of the requests that were taken on their own so far. */
    final WaitingRun newWaitingRun() {
      return new WaitingRun(run, this, now.monotonicNanos(), dispatcher.takeTurns(run));
    }

    final void serve(long requests) {
      Shortcut shortcut = loop.shortcutOf(run.command());
      boolean mayWrite = run.mayWrite();
      boolean clear = isClear();
      long answered = 0;
      for (long left = requests; left != 0; left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        ShortcutOutcome outcome = clear ? tryShortcut(index, shortcut) : ShortcutOutcome.DECLINED;
        if (outcome == ShortcutOutcome.ANSWERED) {
          answered |= 1L << index;
          if (mayWrite && run.reply(index) instanceof Reply.Failure) {
            // The writes behind it may have to be refused.
            answered(answered);
            answered = 0;
            clear = isClear();
          }
        } else if (outcome == ShortcutOutcome.DECLINED
            || (outcome == ShortcutOutcome.ELSEWHERE && !forwardsLater(index))) {
          forwardAll();
          tryOffer(index);
          clear = isClear();
        }
      }
      forwardAll();
      if (answered != 0) {
        answered(answered);
      }
    }

    private ShortcutOutcome tryShortcut(int index, @Nullable Shortcut shortcut) {
      try {
        ShortcutOutcome outcome = loop.shortcut(run, index, shortcut, this, now);
        return outcome == ShortcutOutcome.ELSEWHERE || outcome == ShortcutOutcome.DECLINED
            ? readByLease(index, shortcut, outcome)
            : outcome;
      } catch (RuntimeException bug) {
        loop.failed(bug);
        if (committing != null) {
          committing.take(index, RequestDispatcher.INTERNAL_ERROR);
        }
        run.setReply(index, RequestDispatcher.INTERNAL_ERROR);
        return ShortcutOutcome.ANSWERED;
      }
    }

    /** The dispatcher answers a request that meets a bug. */
    final void tryOffer(int index) {
      try {
        offer(index);
      } catch (RuntimeException bug) {
        loop.failed(bug);
      }
    }

    @Override
    public final ReplyReceiver receiverOf(int index) {
      WaitingRun waiting = committing;
      if (waiting == null) {
        waiting = newWaitingRun();
        committing = waiting;
        dispatcher.awaitCommit(waiting);
      }
      return waiting.await(index);
    }
  }

  private final class OfClient extends Part {
    private final RunReceiver replies;
    private final long connection;
    private final boolean suitsLease;

    /** The requests that are to be forwarded, and the primary of each. */
    private long remote;

    private @Nullable NodeId @Nullable [] primaries;

    OfClient(RequestRun run, RunReceiver replies, Now now) {
      super(run, now);
      this.replies = replies;
      this.suitsLease =
          LeaseReads.suits(run.command(), run.origin().levels(), run.origin().context());
      this.connection =
          run.origin().connection() == SegmentRequest.UNORDERED
              ? replies.connection()
              : run.origin().connection();
    }

    @Override
    boolean isClear() {
      return dispatcher.holdsNothingOf(run.origin().connection())
          && loop.admitsAtOnce(null, connection)
          && !(run.mayWrite() && brokenLines().refusesAny(run, replies));
    }

    @Override
    public void answered(long requests) {
      for (long left = requests; left != 0; left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        int segment = run.segment(index);
        Reply reply = run.reply(index);
        loop.observe(segment, reply, now);
        if (reply instanceof Reply.Failure) {
          brokenLines().note(run.request(index), new RunReceiver.One(replies, run, index), reply);
        }
        if (primaries != null && primaries[index] != null) {
          host.answeredElsewhere(segment);
        }
      }
      replies.receive(requests);
    }

    @Override
    public ReplyReceiver receiver(int index) {
      return loop.observe(run.segment(index), new RunReceiver.One(replies, run, index), now);
    }

    @Override
    void offer(int index) {
      loop.offer(run.request(index), receiver(index), now);
    }

    @Override
    ShortcutOutcome readByLease(int index, @Nullable Shortcut shortcut, ShortcutOutcome otherwise) {
      if (!suitsLease || followsForward(run.segment(index))) {
        return otherwise;
      }
      ShortcutOutcome outcome = host.readByLease(run, index, shortcut, now);
      return outcome == ShortcutOutcome.ELSEWHERE ? otherwise : outcome;
    }

    private boolean followsForward(int segment) {
      for (long left = remote; left != 0; left &= left - 1) {
        if (run.segment(Long.numberOfTrailingZeros(left)) == segment) {
          return true;
        }
      }
      return dispatcher.forwarded().holdsAnyBefore(run.origin().connection(), segment);
    }

    /**
     * Not a read that a copy here might answer, or a single one that a copy in this zone might.
     * Pipelined reads cost less at the primary, where they stay a run.
     */
    @Override
    boolean forwardsLater(int index) {
      int segment = run.segment(index);
      NodeId primary = host.primaryOf(segment);
      if (primary == null
          || (!run.mayWrite()
              && (run.origin().levels().read() == ReadLevel.ONE || host.spreadsReads(segment)))
          || (suitsLease
              && run.size() == 1
              && dispatcher.followerReads().nearbyCopy(segment, now) != null)) {
        return false;
      }
      if (primaries == null) {
        primaries = new NodeId[run.size()];
      }
      primaries[index] = primary;
      remote |= 1L << index;
      return true;
    }

    /** The requests for one segment have one primary, and so keep their order. */
    @Override
    void forwardAll() {
      while (remote != 0) {
        @Nullable NodeId[] targets = Objects.requireNonNull(primaries);
        NodeId to = Objects.requireNonNull(targets[Long.numberOfTrailingZeros(remote)]);
        long requests = 0;
        for (long left = remote; left != 0; left &= left - 1) {
          requests |=
              to.equals(targets[Long.numberOfTrailingZeros(left)]) ? Long.lowestOneBit(left) : 0;
        }
        remote &= ~requests;
        long unsent =
            to.equals(host.self()) ? requests : dispatcher.forward(newWaitingRun(), requests, to);
        for (; unsent != 0; unsent &= unsent - 1) {
          tryOffer(Long.numberOfTrailingZeros(unsent));
        }
      }
    }
  }

  private final class OfPeer extends Part {
    private final NodeId from;
    private final ForwardedRun forwarded;
    private final long[] ids;
    private final boolean alone;

    OfPeer(NodeId from, ForwardedRun forwarded, Now now) {
      super(forwarded.run(), now);
      this.from = from;
      this.forwarded = forwarded;
      this.ids = forwarded.ids();
      this.alone =
          ids.length == 1
              && dispatcher
                  .answers()
                  .comesAlone(run.origin().connection(), ids[0], now.monotonicNanos());
    }

    @Override
    boolean isClear() {
      return dispatcher.refusals().includeNothingOf(from, run.origin().connection())
          && loop.admitsAtOnce(from, run.origin().connection());
    }

    @Override
    public void answered(long requests) {
      AnswerSender answers = dispatcher.answers();
      for (long left = requests; left != 0; left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        Reply reply = run.reply(index);
        if (reply instanceof Reply.Failure) {
          receiver(index).receive(reply);
        } else {
          answers.answer(from, ids[index], reply, run.mayWrite());
        }
      }
    }

    @Override
    public ReplyReceiver receiver(int index) {
      return new Forwarder(dispatcher.refusals(), from, ids[index], run.request(index), alone);
    }

    @Override
    public @Nullable EarlyReceiver early(int index) {
      return alone ? receiver(index).early() : null;
    }

    @Override
    void offer(int index) {
      loop.offer(from, forwarded.forward(index), now);
    }
  }
}
