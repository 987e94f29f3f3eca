package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.node.command.Outgrown;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.DispatcherHost;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real {@link RequestDispatcher} on a simulated node, for plain clients and forwarded
 * requests. Schedules no events while it is idle.
 */
public final class NodeDispatcher implements DispatcherHost {
  /** Requests of one process at most: an answer to the one before it must not pass for another. */
  private static final int IDS_SHIFT = 32;

  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;
  private final RequestDispatcher dispatcher;
  private final NodeRuns runs;

  /** Requests of this node's own clients that have no answer yet, each known by its very words. */
  private final List<List<byte[]>> asked = new ArrayList<>();

  private boolean triesAgain;

  NodeDispatcher(
      Machine machine, SimulationContext context, NodeProcess process, long incarnation) {
    this.machine = machine;
    this.context = context;
    this.process = process;
    this.dispatcher =
        new RequestDispatcher(
            this,
            context.character().dispatcher(),
            incarnation << IDS_SHIFT,
            /* idStep= */ 1,
            new LoopCounter());
    this.runs = new NodeRuns(machine, context, process, dispatcher, incarnation);
  }

  /** Takes a request of a client without a connection, or of a transaction driver. */
  void ask(SegmentRequest request, ReplyReceiver client) {
    // Arrays are equal only to themselves: the same question, asked once more, is another request.
    List<byte[]> words = request.arguments().stream().map(byte[]::clone).toList();
    asked.add(words);
    runs.serveAlone(
        new SegmentRequest(request.segment(), words, request.levels(), request.connection())
            .in(request.context()),
        reply -> {
          asked.remove(words);
          client.receive(context.sabotage().reply(reply));
        });
  }

  /** Takes a request of a connection, in the process' loop. */
  public void serve(SegmentRequest request, ReplyReceiver client) {
    dispatcher.serve(request, client, machine.now());
  }

  /** The same for a run. */
  public void serve(RequestRun run, RunReceiver client) {
    runs.serve(run, client);
  }

  /** Takes what another node forwards, or its answer. */
  void receive(NodeId from, ForwardMessage message) {
    if (message instanceof Forward forward) {
      serve(from, forward);
    } else {
      runs.answered(message);
    }
  }

  private void serve(NodeId from, Forward forward) {
    SegmentRequest request = forward.request();
    if (asked.contains(request.arguments())) {
      throw new InvariantViolatedException(
          Invariant.I14, request.segment(), from + " sends " + machine + " its own request");
    }
    if (context.sabotage().forwardsWhatWasForwarded()) {
      ReplyReceiver back =
          reply -> {
            boolean _ = send(from, new ForwardMessage.Answer(forward.id(), reply));
          };
      dispatcher.serve(request, back, machine.now());
    } else {
      runs.serveForwarded(from, forward);
    }
  }

  /** Lets time pass. */
  void tick() {
    dispatcher.tick(machine.now());
  }

  /** The shard has taken a step: what it could not answer on a primary's word goes there. */
  void goOn() {
    dispatcher.goOn(machine.now());
  }

  /** A segment has another primary. */
  void adopted(int segment, NodeId primary) {
    dispatcher.adopted(segment, primary, machine.now());
  }

  /** The connection to a node broke. */
  void disconnected(NodeId peer) {
    process.inLoop(() -> {
      process.shard().disconnected(peer, machine.now());
      process.port().disconnected(peer);
    });
    if (dispatcher.outstanding() > 0) {
      process.inLoop(() -> dispatcher.disconnected(peer, machine.now()));
    }
  }

  @Override
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
    if (context.sabotage().reportsOutgrown()) {
      return process.evaluation().evaluate(request, reply);
    }
    return process
        .evaluation()
        .evaluate(
            request,
            answer -> {
              if (Outgrown.is(answer)
                  && Objects.requireNonNull(request.command()).runsAgainAsItIs()) {
                runLarge(request, reply);
              } else {
                reply.receive(answer);
              }
            });
  }

  @Override
  public boolean send(NodeId to, ForwardMessage message) {
    return process.isAlive() && context.post().sendConnected(machine, to, message);
  }

  @Override
  public NodeId self() {
    return machine.id();
  }

  @Override
  public long nanos() {
    return machine.now().monotonicNanos();
  }

  @Override
  public Duration lockTimeout() {
    return context.large().limits().lockTimeout();
  }

  @Override
  public void runLarge(SegmentRequest request, ReplyReceiver reply) {
    process.transactions().runLarge(request, reply);
  }

  @Override
  public @Nullable NodeId primaryOf(int segment) {
    Replica replica = process.shard().replica(segment);
    return replica == null ? null : replica.configuration().primary();
  }

  @Override
  public void heard(NodeId node, Now now) {
    process.shard().heard(node, now);
  }

  @Override
  public SegmentPause pauseOf(int segment) {
    return process.shard().pauseOf(segment);
  }

  @Override
  public boolean isSilent(NodeId node) {
    return process.shard().isSilent(node, machine.now());
  }

  @Override
  public void tellWhoLeads(NodeId asker, int segment) {
    Replica replica = process.shard().replica(segment);
    if (replica != null) {
      Decided decided = new Decided(replica.configuration());
      context.post().send(machine, asker, new PeerMessage.Agreement(decided));
    }
  }

  @Override
  public void answeredElsewhere(int segment) {}

  @Override
  public @Nullable Reply readByLease(SegmentRequest request, Now now) {
    return process.evaluation().readByLease(request);
  }

  @Override
  public ShortcutOutcome readByLease(
      RequestRun run, int index, @Nullable Shortcut shortcut, Now now) {
    ShortcutOutcome outcome = process.shard().backupReads().shortcut(run, index, shortcut, now);
    if (outcome == ShortcutOutcome.ANSWERED) {
      context.witness().coverage().happened(NodeEvaluation.LeaseRead.BY_SHORTCUT);
    }
    return outcome;
  }

  @Override
  public boolean hasAcknowledged(int segment, Version write) {
    Replica replica = process.shard().replica(segment);
    boolean believes =
        !context.sabotage().checksEarlyAnswers()
            || (replica != null && replica.hasAcknowledged(write));
    if (believes) {
      context.witness().entries().believed(segment, write, machine.id());
    }
    return believes;
  }

  @Override
  public boolean lacksReadLease(int segment) {
    return process.shard().backupReads().lacksLease(segment);
  }

  @Override
  public @Nullable NodeId nearbyCopy(int segment) {
    return process.shard().backupReads().nearbyCopy(segment);
  }

  @Override
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
    return process.shard().readConfirmed(request, receiver, now);
  }

  /** Everywhere in a run in which clients have reads answered by any node. */
  @Override
  public boolean spreadsReads(int segment) {
    return context.character().percentFollowerReads() > 0;
  }

  @Override
  public void turnedAway(SegmentRequest request) {
    Replica replica = process.shard().replica(request.segment());
    if (replica != null && replica.isPrimary()) {
      replica.demand().turnedAway(request.arguments());
    }
  }

  @Override
  public void tryAgainSoon() {
    if (!triesAgain && dispatcher.outstanding() > 0) {
      triesAgain = true;
      context.queue().after(0, () -> process.inLoop(this::tryAgain));
    }
  }

  private void tryAgain() {
    triesAgain = false;
    dispatcher.tryAgain(machine.now());
  }

  boolean isCrowded() {
    return dispatcher.isCrowded();
  }
}
