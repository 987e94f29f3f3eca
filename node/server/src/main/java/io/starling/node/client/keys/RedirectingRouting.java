package io.starling.node.client.keys;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.ReadShare;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The Redis Cluster port: the keys of a command lie in one slot, and a client is sent to the slot's
 * primary unless that is this node (Redis Cluster specification, "Redirection and resharding").
 * While reads move over to another node, their share is sent there with ASK, and so are those of a
 * hot key with a large value to the other members in turn. A primary that is quite new is asked by
 * this node: the client might be sent to and fro until it knows what it is. So is one whose address
 * has not arrived yet: configurations can spread faster than membership.
 */
public final class RedirectingRouting implements KeyRouting {

  private final ClusterView view;
  private final ScanCoverage scans;

  public RedirectingRouting(ClusterView view, ScanCoverage scans) {
    this.view = view;
    this.scans = scans;
  }

  @Override
  public void submit(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    int slot = KeySlots.common(command.keys(), arguments, KeySlots.SLOTS);
    if (slot == KeySlots.APART) {
      reply.receive(CROSS_SLOT);
      return;
    }
    Reply refusal = Limits.refusal(arguments);
    if (refusal != null) {
      reply.receive(refusal);
      return;
    }
    int segment = view.layout().segmentOfSlot(slot);
    caller.accesses(segment);
    scans.onKeyCommand(caller.scanState());
    SegmentPlacement placement = view.placement(segment);
    boolean asking = caller.takeAsking();
    SegmentRouter router = routerOf(caller);
    if (placement.primary().equals(view.self())) {
      ReadShare share = view.readShare(segment);
      if (share != null
          && !asking
          && mayAsk(caller)
          && share.covers(command, arguments, caller.levels())) {
        redirectOrSubmit(
            redirection(ErrorCode.ASK, slot, share.node()),
            () -> router.submit(caller.request(segment, command, arguments), reply),
            reply);
      } else {
        router.submit(caller.request(segment, command, arguments), reply);
      }
    } else if (asking) {
      router.submit(asked(command, segment, arguments, caller), reply);
    } else if (mayReadHere(command, caller, placement)) {
      Levels anyCopy = new Levels(caller.levels().write(), ReadLevel.ONE);
      router.submit(new SegmentRequest(segment, arguments, anyCopy).in(caller.context()), reply);
    } else if (isSettled(segment)) {
      redirectOrSubmit(
          redirection(ErrorCode.MOVED, slot, placement.primary()),
          () -> router.submit(caller.request(segment, command, arguments), reply),
          reply);
    } else {
      router.submit(caller.request(segment, command, arguments), reply);
    }
  }

  @Override
  public boolean takesInRun(int owner, IntSupplier slot, Caller caller) {
    SegmentLayout layout = view.layout();
    int segment = layout.version() == 0 ? owner : layout.segmentOfSlot(slot.getAsInt());
    scans.onKeyCommand(caller.scanState());
    return view.placement(segment).primary().equals(view.self()) && view.readShare(segment) == null;
  }

  @Override
  public @Nullable Reply misrouting(List<byte[]> keys, Access access, Caller caller) {
    int slot = KeySlots.common(keys, KeySlots.SLOTS);
    if (slot == KeySlots.APART) {
      return CROSS_SLOT;
    }
    int segment = view.layout().segmentOfSlot(slot);
    SegmentPlacement placement = view.placement(segment);
    boolean served =
        keys.isEmpty()
            || placement.primary().equals(view.self())
            || !isSettled(segment)
            || (access == Access.READ
                && caller.readsFromMembers()
                && placement.members().contains(view.self()));
    return served ? null : redirection(ErrorCode.MOVED, slot, placement.primary());
  }

  /** Redirections follow the slot alone. A grouped key is forwarded to its owner. */
  private SegmentRouter routerOf(Caller caller) {
    return view.layout().version() == 0
        ? caller.router()
        : (request, reply) ->
            caller
                .router()
                .submit(
                    request.isAtOwner(caller.layout())
                        ? request
                        : request.reroutedBy(caller.layout()),
                    reply);
  }

  /**
   * The primary of a segment that has just gained slots may not know that, and send the client
   * back.
   */
  private boolean isSettled(int segment) {
    return view.isSettled(segment) && !scans.hasJustGained(segment);
  }

  /** A read that is sent elsewhere would be passed by the writes behind it. */
  private static boolean mayAsk(Caller caller) {
    return !caller.pipelines() && caller.ordering() == Ordering.DEFAULT;
  }

  private boolean mayReadHere(Command command, Caller caller, SegmentPlacement placement) {
    return caller.readsFromMembers()
        && command.is(CommandFlag.READONLY)
        && placement.members().contains(view.self());
  }

  /** The primary has sent the client here: a read is answered from the copy here, if it can be. */
  private static SegmentRequest asked(
      Command command, int segment, List<byte[]> arguments, Caller caller) {
    SegmentRequest request = caller.request(segment, command, arguments);
    boolean linearizable = caller.levels().read() == ReadLevel.PRIMARY;
    return linearizable && command.is(CommandFlag.READONLY)
        ? request.with(FollowerRead.TAKEN)
        : request;
  }

  private static void redirectOrSubmit(
      @Nullable Reply redirection, Runnable submit, ReplyReceiver reply) {
    if (redirection != null) {
      reply.receive(redirection);
    } else {
      submit.run();
    }
  }

  /** Null if the address of the target is unknown. */
  private @Nullable Reply redirection(ErrorCode how, int slot, NodeId target) {
    for (ClusterNode node : view.nodes()) {
      if (node.id().equals(target)) {
        return Reply.failure(how, slot + " " + node.host() + ':' + node.ports().cluster());
      }
    }
    return null;
  }

  @Override
  public IntPredicate scannedSegments(Caller caller, boolean first) {
    return scans.segmentsFor(caller.scanState(), first);
  }

  /** Cluster clients ask every primary and add up. */
  @Override
  public boolean covers(int segment) {
    return view.placement(segment).primary().equals(view.self());
  }
}
