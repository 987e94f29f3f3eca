package io.starling.node.loop;

import io.starling.node.command.Command;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.AdmissionQueue;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.forwarding.RunDispatcher;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Connects the requests of an event loop to its admission control, its dispatchers and its shard.
 */
final class LoopRequests implements RunDispatcher.Loop {
  private final Shard shard;

  private final AdmissionQueue admission;
  private final CommandServices services;
  private final SegmentTimer timer;
  private final BugGuard bugs;
  private final RunDispatcher runs;

  LoopRequests(
      Shard shard,
      RequestDispatcher dispatcher,
      AdmissionQueue admission,
      CommandServices services,
      SegmentTimer timer,
      BugGuard bugs) {
    this.shard = shard;

    this.admission = admission;
    this.services = services;
    this.timer = timer;
    this.bugs = bugs;
    this.runs = new RunDispatcher(dispatcher, this);
  }

  RunDispatcher runs() {
    return runs;
  }

  void serve(SegmentRequest request, ReplyReceiver reply, Now now) {
    admission.offer(
        request, request.isMonitoring() ? reply : observe(request.segment(), reply, now), now);
  }

  /** Some requests of a run, as an input of the loop. */
  Inbox.Input input(RequestRun run, long requests, RunReceiver replies) {
    return new Inbox.Input() {
      @Override
      public void prefetch(Inbox inbox) {
        inbox.prefetch(run, requests);
      }

      @Override
      public void take(Now now) {
        runs.serve(run, requests, replies, now);
      }
    };
  }

  @Override
  public @Nullable Shortcut shortcutOf(Command command) {
    return services.notifiesAny() ? null : command.shortcut();
  }

  @Override
  public ShortcutOutcome shortcut(
      RequestRun run, int index, @Nullable Shortcut shortcut, Deferral deferral, Now now) {
    return shard.shortcut(run, index, shortcut, deferral, now);
  }

  @Override
  public boolean admitsAtOnce(@Nullable NodeId from, long connection) {
    return admission.admitsAtOnce(from, connection);
  }

  @Override
  public void offer(SegmentRequest request, ReplyReceiver receiver, Now now) {
    admission.offer(request, receiver, now);
  }

  @Override
  public void offer(NodeId from, Forward forward, Now now) {
    admission.offer(from, forward, now);
  }

  @Override
  public ReplyReceiver observe(int segment, ReplyReceiver receiver, Now now) {
    return timer.observe(segment, receiver, now.monotonicNanos());
  }

  @Override
  public void observe(int segment, Reply reply, Now now) {
    timer.observe(segment, reply, now.monotonicNanos());
  }

  @Override
  public void failed(RuntimeException bug) {
    bugs.met(bug);
  }
}
