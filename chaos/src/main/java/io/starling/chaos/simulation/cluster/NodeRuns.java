package io.starling.chaos.simulation.cluster;

import io.starling.node.command.Command;
import io.starling.node.command.Shortcut;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.forwarding.RunDispatcher;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.resp.PackedDecoder;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real {@link RunDispatcher} on a simulated node. Connections form their own runs. Three
 * processes in four also pack forwarded requests, as a bundle does, and those of clients without a
 * connection. So shortcuts and the general evaluation meet in one segment's history.
 */
final class NodeRuns implements RunDispatcher.Loop {
  private static final int UNPACKED_ONE_IN = 4;

  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;
  private final RequestDispatcher dispatcher;
  private final RunDispatcher runs;
  private final boolean packs;

  NodeRuns(
      Machine machine,
      SimulationContext context,
      NodeProcess process,
      RequestDispatcher dispatcher,
      long incarnation) {
    this.machine = machine;
    this.context = context;
    this.process = process;
    this.dispatcher = dispatcher;
    this.runs = new RunDispatcher(dispatcher, this);
    boolean usual = (machine.index() + incarnation) % UNPACKED_ONE_IN != 0;
    this.packs = context.large().isTiny() != usual;
  }

  void serve(RequestRun run, RunReceiver client) {
    runs.serve(run, run.all(), client, machine.now());
  }

  void serveAlone(SegmentRequest request, ReplyReceiver client) {
    RequestRun run = pack(request);
    if (run == null) {
      dispatcher.serve(request, client, machine.now());
    } else {
      serve(run, answered -> client.receive(run.reply(0)));
    }
  }

  void serveForwarded(NodeId from, Forward forward) {
    RequestRun run = forward.resumes() ? null : pack(forward.request());
    if (run == null) {
      dispatcher.serveForwarded(from, forward, machine.now());
    } else {
      runs.serveForwarded(
          from, new ForwardedRun(run, new long[] {forward.id()}), run.all(), machine.now());
    }
  }

  void answered(ForwardMessage message) {
    runs.answered(message, machine.now());
    runs.endAnswers();
  }

  private @Nullable RequestRun pack(SegmentRequest request) {
    Command command = request.command();
    boolean fits =
        packs
            && command != null
            && RequestRun.carries(command, request.arguments().size())
            && request.levels().followerRead() == FollowerRead.POSSIBLE
            && Limits.requestBytes(request.arguments()) <= PackedDecoder.REQUEST_BYTES_MAX;
    return command != null && fits
        ? RequestRun.pack(
            command,
            new RequestRun.Origin(request.levels(), request.connection(), request.context()),
            List.of(request.arguments()),
            index -> request.segment())
        : null;
  }

  @Override
  public @Nullable Shortcut shortcutOf(Command command) {
    // A request that takes a shortcut cannot become large.
    return packs ? command.shortcut() : null;
  }

  /** The witness sees it as it does any evaluation. */
  @Override
  public ShortcutOutcome shortcut(
      RequestRun run, int index, @Nullable Shortcut shortcut, Deferral deferral, Now now) {
    SegmentRequest request = run.request(index);
    if (process.evaluation().misunderstands(request)) {
      return ShortcutOutcome.DECLINED;
    }
    List<ReplyReceiver> deferred = new ArrayList<>(1);
    Acknowledgement acknowledgement =
        new Acknowledgement(
            machine,
            context,
            process.shard(),
            request,
            new ReplyReceiver() {
              @Override
              public void receive(Reply reply) {
                deferred.forEach(each -> each.receive(reply));
              }

              @Override
              public @Nullable EarlyReceiver early() {
                return deferred.isEmpty() ? null : deferred.getFirst().early();
              }
            });
    machine.takeWrites(request.segment());
    ShortcutOutcome outcome =
        process
            .shard()
            .shortcut(
                run,
                index,
                context.sabotage().shortcut(shortcut, process.shard(), request),
                same -> {
                  deferred.add(deferral.receiverOf(same));
                  return acknowledgement;
                },
                now);
    context.witness().coverage().happened(outcome);
    if (outcome == ShortcutOutcome.ANSWERED) {
      acknowledgement.receive(run.reply(index));
    }
    if (outcome == ShortcutOutcome.ANSWERED || outcome == ShortcutOutcome.DEFERRED) {
      process.evaluation().evaluated(request);
      acknowledgement.rests(machine.takeWrites(request.segment()));
    }
    return outcome;
  }

  @Override
  public boolean admitsAtOnce(@Nullable NodeId from, long connection) {
    return true;
  }

  @Override
  public void offer(SegmentRequest request, ReplyReceiver receiver, Now now) {
    dispatcher.serve(request, receiver, now);
  }

  @Override
  public void offer(NodeId from, Forward forward, Now now) {
    dispatcher.serveForwarded(from, forward, now);
  }

  @Override
  public ReplyReceiver observe(int segment, ReplyReceiver receiver, Now now) {
    return receiver;
  }

  @Override
  public void observe(int segment, Reply reply, Now now) {}

  @Override
  public void failed(RuntimeException bug) {
    throw bug;
  }
}
