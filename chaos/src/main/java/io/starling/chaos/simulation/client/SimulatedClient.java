package io.starling.chaos.simulation.client;

import io.starling.chaos.checker.Outcome;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client that asks one thing at a time. What was certainly not evaluated it sends again, to
 * another node; what was sent and not answered in time it never sends again. A part of its reads it
 * asks of any node, to be answered from the copy there on the primary's word.
 *
 * <p>Or it knows nothing of primaries: it stays with one node for a while, and whatever that
 * answers is the answer.
 */
final class SimulatedClient {
  private static final Duration TIMEOUT = Duration.ofMillis(2500);
  private static final long WAY_NANOS_MAX = 500_000;
  private static final long RETRY_NANOS_MAX = 30_000_000;

  /** Of so many questions it asks one of another node than before. */
  private static final int STAY_LENGTH = 10;

  private final Cluster cluster;
  private final EventQueue queue;
  private final RandomGenerator random;
  private final boolean asksAnyNode;
  private final long connection;
  private SegmentLayout layout;
  private int target;
  private long asked;
  private boolean underWay;
  private FollowerRead followerRead = FollowerRead.POSSIBLE;
  private @Nullable Question question;
  private @Nullable Reply lastReply;
  private @Nullable BiConsumer<Question, Outcome> whenDone;

  /**
   * @param number which client of the run it is, from 0
   */
  SimulatedClient(int number, Cluster cluster, RandomGenerator random) {
    this.connection = 1L + number;
    this.asksAnyNode = cluster.character().asksAnyNode(number);
    this.cluster = cluster;
    this.layout = cluster.character().layout();
    this.queue = cluster.queue();
    this.random = random;
  }

  /** Asks, and tells the outcome when it is known or patience is at an end. */
  void ask(Question next, BiConsumer<Question, Outcome> then) {
    question = next;
    lastReply = null;
    whenDone = then;
    long number = ++asked;
    followerRead = FollowerRead.POSSIBLE;
    if (asksAnyNode || next.driven() != null) {
      target = random.nextInt(STAY_LENGTH) > 0 ? target : anyNode();
    } else if (next.request().levels().read() == ReadLevel.ONE && !next.request().mayWrite()) {
      target = anyNode();
    } else if (next.isRead() && random.nextInt(100) < cluster.character().percentFollowerReads()) {
      followerRead = FollowerRead.TAKEN;
      target = anyNode();
    }
    send(number, next);
    queue.after(
        TIMEOUT.toNanos(), () -> finish(number, underWay ? Outcome.UNKNOWN : Outcome.NOT_APPLIED));
  }

  /** The reply to the latest question, if one has arrived. */
  Optional<Reply> lastReply() {
    return Optional.ofNullable(lastReply);
  }

  private int anyNode() {
    return random.nextInt(cluster.machines().size());
  }

  private void finish(long number, Outcome outcome) {
    Question open = question;
    BiConsumer<Question, Outcome> then = whenDone;
    if (number == asked && open != null && then != null) {
      question = null;
      whenDone = null;
      then.accept(open, outcome);
    }
  }

  private void send(long number, Question sent) {
    underWay = true;
    onTheWay(() -> arrive(number, sent));
  }

  private void onTheWay(Runnable arrival) {
    queue.after(1 + random.nextLong(WAY_NANOS_MAX), arrival);
  }

  /** A request arrives even if its client has given up. */
  private void arrive(long number, Question sent) {
    NodeProcess process = cluster.machines().get(target).process();
    Question.Driven driven = sent.driven();
    SegmentRequest request =
        layout.version() == 0 ? sent.request() : sent.request().reroutedBy(layout);
    if (process == null) {
      onTheWay(() -> refused(number, null));
    } else if (driven != null) {
      process.drive(runner ->
          driven.start(runner, (reply, segments) -> onTheWay(() -> answered(number, reply))));
    } else if (asksAnyNode || request.context().roams()) {
      process.ask(
          new SegmentRequest(request.segment(), request.arguments(), request.levels(), connection)
              .in(request.context()),
          reply -> replied(number, process, request, reply));
    } else {
      SegmentRequest marked = request.with(followerRead);
      process.inLoop(() ->
          process
              .evaluation()
              .submit(
                  marked,
                  reply -> replied(number, process, request, reply),
                  refusal -> onTheWay(() -> refused(number, refusal))));
    }
  }

  private void replied(long number, NodeProcess node, SegmentRequest request, Reply reply) {
    if (!Misrouted.isStale(reply)) {
      onTheWay(() -> answered(number, reply));
      return;
    }
    queue.after(
        0,
        () ->
            node.refreshLayout(
                request.segment(),
                () -> {
                  SegmentLayout known = node.services().layouts().get();
                  layout = known.version() > layout.version() ? known : layout;
                  refused(number, null);
                }));
  }

  /** The latest that a refusal has made it learn. */
  SegmentLayout layout() {
    return layout;
  }

  private void answered(long number, Reply reply) {
    Question open = question;
    if (number == asked && open != null) {
      lastReply = reply;
      Outcome outcome = open.judge(reply);
      if (outcome instanceof Outcome.Unknown && cluster.sabotage().repeatsWhatMayHaveHappened()) {
        send(number, open);
      } else {
        finish(number, outcome);
      }
    }
  }

  private void refused(long number, @Nullable NotServed refusal) {
    Question open = question;
    if (number != asked || open == null) {
      return;
    }
    underWay = false;
    NodeId hinted = refusal == null ? null : refusal.primary();
    int hint = hinted == null ? -1 : cluster.indexOf(hinted);
    target = hint >= 0 && random.nextInt(8) > 0 ? hint : anyNode();
    if (followerRead == FollowerRead.TAKEN) {
      followerRead = FollowerRead.OVER;
    } else if (refusal != null && refusal.reason() == Reason.RAMPING) {
      followerRead = FollowerRead.TAKEN;
    }
    queue.after(
        1 + random.nextLong(RETRY_NANOS_MAX),
        () -> {
          if (number == asked && question != null) {
            send(number, open);
          }
        });
  }
}
