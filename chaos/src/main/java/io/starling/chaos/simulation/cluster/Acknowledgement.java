package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.EntryLedger;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.Replica;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notes what is committed once a client is told so. */
final class Acknowledgement implements ReplyReceiver {
  private final Machine machine;
  private final SimulationContext context;
  private final Shard shard;
  private final SegmentRequest request;
  private final ReplyReceiver receiver;
  private List<Write> writes = List.of();

  /** Those that were members when it wrote. */
  private List<NodeId> members = List.of();

  /** For a write that was queued: the version of the write that it waited for. */
  private @Nullable Version queuedAfter;

  private long journalledThrough;
  private boolean succeeded;
  private boolean failed;

  Acknowledgement(
      Machine machine,
      SimulationContext context,
      Shard shard,
      SegmentRequest request,
      ReplyReceiver receiver) {
    this.machine = machine;
    this.context = context;
    this.shard = shard;
    this.request = request;
    this.receiver = receiver;
  }

  /**
   * @param made in the segment meanwhile. A command makes one write, or none if it was refused;
   *     those before it have made room for it, perhaps by removing the very key
   */
  void rests(List<Write> made) {
    if (request.isTransactionStep()) {
      return;
    }
    List<Key> named = request.arguments().stream().map(Key::of).toList();
    boolean wrote =
        !failed && !made.isEmpty() && concerns(made.getLast(), named) && !madeRoom(made.getLast());
    writes = wrote ? List.of(made.getLast()) : List.of();
    Replica replica = shard.replica(request.segment());
    members = replica == null ? List.of() : replica.configuration().members();
    if (context.character().mayEvict()) {
      context.witness().removals().asked(request.segment(), writes, named);
    }
    SegmentCopy copy = shard.copy(request.segment());
    if (!wrote && replica != null && copy != null && alwaysWrites()) {
      Version epochStart = new Version(replica.configuration().epoch(), 0);
      queuedAfter = copy.highestVersion().isAfter(epochStart) ? copy.highestVersion() : epochStart;
    }
    journalledThrough = machine.disk().length();
    noteIfCommitted();
  }

  /** An eviction is the last write made if the command itself is queued behind it. */
  private boolean madeRoom(Write write) {
    return context.character().mayEvict()
        && request.is(CommandFlag.DENYOOM)
        && write instanceof Write.Put put
        && !put.setsValue();
  }

  private boolean alwaysWrites() {
    return request.command() != null
        && List.of("set", "mset", "getset", "incr", "append").contains(request.command().name());
  }

  private static boolean concerns(Write write, List<Key> named) {
    return !(write instanceof Write.Put put)
        || put.entries().stream().anyMatch(it -> named.contains(StoredKeys.clientKeyOf(it.key())));
  }

  @Override
  public void receive(Reply reply) {
    failed = reply instanceof Reply.Failure;
    succeeded = !failed;
    if (reply instanceof Reply.Failure failure) {
      context.witness().coverage().happened(failure.code());
    }
    noteIfCommitted();
    receiver.receive(reply);
  }

  @Override
  public @Nullable EarlyReceiver early() {
    EarlyReceiver forwarder = receiver.early();
    return forwarder == null ? null : new Early(forwarder);
  }

  /** The write counts as acknowledged once its forwarder believes the answer. */
  private final class Early implements EarlyReceiver {
    private final EarlyReceiver forwarder;

    Early(EarlyReceiver forwarder) {
      this.forwarder = forwarder;
    }

    @Override
    public NodeId node() {
      return forwarder.node();
    }

    @Override
    public void receiveIfHeld(Reply reply, Version write) {
      context.witness().entries().answeredEarly(request.segment(), write, node(), this::believed);
      forwarder.receiveIfHeld(reply, write);
    }

    private void believed() {
      succeeded = true;
      noteIfCommitted();
      context.witness().entries().heldByAll(request.segment(), writes, List.of(node()));
    }
  }

  @Override
  public void notServed() {
    receiver.notServed();
  }

  private void noteIfCommitted() {
    if (succeeded && queuedAfter != null) {
      Key key = Key.of(request.arguments().get(1));
      writes =
          List.of(context.witness().entries().firstWriteAfter(request.segment(), key, queuedAfter));
    }
    if (!succeeded || writes.isEmpty()) {
      return;
    }
    EntryLedger entries = context.witness().entries();
    int segment = request.segment();
    context.witness().configurations().acknowledged(segment);
    switch (request.levels().write()) {
      case QUORUM -> entries.committed(segment, writes);
      case ALL -> {
        entries.committed(segment, writes);
        entries.heldByAll(segment, writes, members);
      }
      case ONE -> checkSynced();
    }
  }

  /** Nobody but this node is said to hold it. */
  private void checkSynced() {
    if (context.character().syncsEachWrite() && !machine.disk().isSynced(journalledThrough)) {
      throw new InvariantViolatedException(
          Invariant.I3, request.segment(), "a write of level one is acknowledged unsynced");
    }
  }
}
