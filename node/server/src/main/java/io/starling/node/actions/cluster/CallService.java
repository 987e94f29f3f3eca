package io.starling.node.actions.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.platform.Threads;
import io.starling.node.rpc.CallMessage;
import io.starling.node.rpc.CallMessage.Request;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.PeerAction;
import io.starling.node.rpc.PeerCalls;
import io.starling.node.rpc.PeerCalls.Endpoint;
import io.starling.node.wire.CallCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.NodeId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives {@link PeerCalls} on its own thread, over the peer transport. Thread-safe. */
final class CallService {
  private static final Logger LOG = LoggerFactory.getLogger(CallService.class);

  /** Received bytes that may wait for the thread. Further messages are dropped. */
  private static final int QUEUED_BYTES_MAX = 16 << 20;

  private static final int TASK_BYTES = 256;

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("cluster-calls"), new ThreadPoolExecutor.DiscardPolicy());
  private final Semaphore queueSpace = new Semaphore(QUEUED_BYTES_MAX);
  private final NodeId self;
  private final PeerTransport transport;
  private final Workers workers;
  private final Function<PeerAction, AdminAction> handlers;
  private final PeerCalls core;

  CallService(
      Member self,
      PeerTransport transport,
      Workers workers,
      Function<PeerAction, AdminAction> handlers) {
    this.self = self.nodeId();
    this.transport = transport;
    this.workers = workers;
    this.handlers = handlers;
    this.core = new PeerCalls(self.incarnation(), new Effects());
  }

  void listen() {
    transport.onMessage(PeerKind.ADMIN_CALL, (kind, from, payload) -> enqueue(from, payload));
  }

  private void enqueue(NodeId from, ByteBuf payload) {
    int size = payload.readableBytes();
    if (size > CallCodec.MESSAGE_BYTES_MAX || !queueSpace.tryAcquire(size + TASK_BYTES)) {
      return;
    }
    byte[] bytes = ByteBufUtil.getBytes(payload);
    thread.execute(() -> {
      queueSpace.release(size + TASK_BYTES);
      try {
        core.receive(from, CallCodec.decode(bytes));
      } catch (IllegalArgumentException malformed) {
        LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
      }
    });
  }

  /** Calls a node, which may be this one. Never completes after {@link #stop}. */
  CompletableFuture<CallResult> call(
      Member target, PeerAction action, Map<String, String> parameters) {
    CompletableFuture<CallResult> result = new CompletableFuture<>();
    Endpoint endpoint = new Endpoint(target.nodeId(), target.incarnation());
    thread.execute(() -> {
      core.call(endpoint, action, parameters, System.nanoTime(), result::complete);
      var _ =
          thread.schedule(
              () -> core.expire(System.nanoTime()),
              action.timeout().toNanos(),
              TimeUnit.NANOSECONDS);
    });
    return result;
  }

  void stop() {
    var _ = thread.shutdownNow();
  }

  private Outcome run(PeerAction action, Request request) {
    try {
      return handlers.apply(action).perform(request.parameters());
    } catch (RuntimeException e) {
      LOG.warn("The admin call {} failed", action.wireName(), e);
      return new Refused("the action failed; see the node's log");
    }
  }

  private final class Effects implements PeerCalls.Output {
    @Override
    public boolean send(NodeId to, CallMessage message) {
      if (to.equals(self)) {
        thread.execute(() -> core.receive(self, message));
        return true;
      }
      return transport.send(
          to, PeerKind.ADMIN_CALL, Unpooled.wrappedBuffer(CallCodec.encode(message)));
    }

    @Override
    public void perform(NodeId caller, PeerAction action, Request request) {
      try {
        workers
            .of(action)
            .execute(() -> {
              Outcome outcome = run(action, request);
              thread.execute(
                  () -> core.respond(caller, request, outcome instanceof Done, outcome.text()));
            });
      } catch (RejectedExecutionException full) {
        core.respond(caller, request, false, "too many admin requests are waiting");
      }
    }
  }
}
