package io.starling.node.catalog.sync;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.sync.CatalogMessage.Delta;
import io.starling.node.catalog.sync.CatalogMessage.Probe;
import io.starling.node.catalog.sync.CatalogMessage.ProbeReply;
import io.starling.node.catalog.sync.CatalogMessage.Summary;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the replication of the catalog.
 *
 * <p>A local write is on disk before it is visible or sent, so a restart never reuses a stamp. A
 * peer's write is put in force even if it cannot be stored, but is not acknowledged then.
 */
public final class CatalogReplica {
  public static final long TICK_MILLIS = 250;

  /** How long an update waits for the connected nodes. */
  static final long DEADLINE_MILLIS = 2_000;

  private static final int TICKS_PER_DIGEST = 4;

  /** The rate assumed when deciding that a delta was lost. */
  private static final long BYTES_PER_MILLI = 2_000;

  private static final Reply NO_MAJORITY =
      Reply.failure(ErrorCode.NOREPLICAS, "this node is not connected to a majority of the nodes");
  private static final Reply NOT_CAUGHT_UP =
      Reply.failure(ErrorCode.NOREPLICAS, "a majority of the nodes did not respond in time");
  private static final Reply INTERNAL_ERROR =
      Reply.failure(ErrorCode.UNKNOWN, "internal error; see the node's log");
  private static final Reply UNCONFIRMED =
      Reply.failure(
          ErrorCode.UNKNOWN,
          "the change is stored on this node, but a majority has not confirmed it");

  /** See {@link io.starling.node.catalog.Catalog#update}. */
  public record Update(
      Function<CatalogSnapshot, List<CatalogChange>> edit, Consumer<Reply> reply) {}

  private record Waiting(List<Update> updates, VersionVector needed, long deadlineMillis) {}

  private record InFlight(VersionVector seen, long lostAtMillis) {}

  private final NodeId self;
  private long writer;
  private final CatalogHost host;
  private final TreeMap<NodeId, Summary> summaries = new TreeMap<>();
  private final TreeMap<NodeId, InFlight> inFlight = new TreeMap<>();
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final UpdateQueue queue = new UpdateQueue();
  private CatalogState state;
  private CatalogSnapshot content;
  private VersionVector stored;
  private boolean hasCatalog;
  private long ticks;
  private long lastUpdateWallMicros;

  /**
   * @param recovered from this node's disk; null if it has no catalog yet
   */
  public CatalogReplica(
      NodeId self, long writer, @Nullable CatalogState recovered, CatalogHost host) {
    this.self = self;
    this.writer = writer;
    this.host = host;
    this.hasCatalog = recovered != null;
    this.state = recovered == null ? CatalogState.EMPTY : recovered;
    this.stored = state.seen();
    this.content = state.content(CatalogSnapshot.EMPTY);
  }

  public boolean hasCatalog() {
    return hasCatalog;
  }

  public CatalogSnapshot content() {
    return content;
  }

  /** The disk went back in time: the old writer id would vouch for writes that it lacks. */
  public void writeAs(long newWriter) {
    writer = newWriter;
    if (hasCatalog) {
      Reply _ = store(state);
    }
  }

  /** Creates an empty catalog, unless this node has one. */
  public void create() {
    if (!hasCatalog) {
      adopt(state);
    }
  }

  /** Applies the updates in order, once this node has every change acknowledged so far. */
  public void update(List<Update> updates, long wallMillis, long nowMillis) {
    if (!hasCatalog || !isMajority(host.connected()::contains)) {
      answer(updates, NO_MAJORITY);
      return;
    }
    lastUpdateWallMicros = wallMillis * 1_000;
    queue.addAll(updates);
    advanceQueue(nowMillis);
  }

  private void advanceQueue(long nowMillis) {
    while (!queue.isEmpty()) {
      if (queue.beginRound(lastUpdateWallMicros)) {
        sendProbes();
      }
      if (!isMajority(peer -> queue.hasCaughtUpWith(peer, state.seen()))) {
        return;
      }
      List<Update> batch = queue.takeBatch();
      try {
        apply(batch, nowMillis);
      } catch (RuntimeException bug) {
        answer(batch, INTERNAL_ERROR);
        throw bug;
      }
    }
  }

  private void sendProbes() {
    host.connected().forEach(peer -> host.send(peer, queue.probe()));
  }

  /** Takes one disk write. */
  private void apply(List<Update> updates, long nowMillis) {
    List<Update> accepted = new ArrayList<>();
    CatalogSnapshot edited = content;
    for (Update update : updates) {
      try {
        edited = edited.withinLimits(update.edit().apply(edited));
        accepted.add(update);
      } catch (RefusedException refused) {
        update.reply().accept(Reply.failure(refused.code(), refused.text()));
      }
    }
    if (accepted.isEmpty()) {
      return;
    }
    CatalogState next = state.write(content, edited, new WriteStamp(lastUpdateWallMicros, writer));
    if (!next.seen().equals(stored) && store(next) instanceof Reply.Failure failure) {
      answer(accepted, failure);
      return;
    }
    state = next;
    content = edited;
    host.publish(content);
    // An update without effect waits too: it may be the retry of an unconfirmed one.
    waiting.add(new Waiting(accepted, stored, nowMillis + DEADLINE_MILLIS));
    host.connected().forEach(peer -> push(peer, nowMillis));
    settle(nowMillis);
  }

  public void receive(NodeId from, CatalogMessage message, long nowMillis) {
    switch (message) {
      case Summary summary -> {
        summaries.put(from, summary);
        if (summary.wantsReply()) {
          sendSummary(from, /* wantsReply= */ false);
        }
        push(from, nowMillis);
        settle(nowMillis);
      }
      case Delta delta -> {
        if (state.seen().coversAll(delta.base())
            && !(hasCatalog && stored.coversAll(delta.seen()))) {
          adopt(state.merge(delta));
        }
        sendSummary(from, /* wantsReply= */ false);
      }
      case Probe probe -> {
        if (hasCatalog) {
          host.send(from, new ProbeReply(probe.round(), stored));
        }
      }
      case ProbeReply reply -> {
        queue.receive(from, reply);
        if (!state.seen().coversAll(reply.stored())) {
          sendSummary(from, /* wantsReply= */ false);
        }
      }
    }
    advanceQueue(nowMillis);
  }

  /** A connection to the peer was made. Either side may have missed writes. */
  public void onConnected(NodeId peer) {
    summaries.remove(peer);
    inFlight.remove(peer);
    sendSummary(peer, /* wantsReply= */ true);
  }

  /** Compares with each peer that is not known to be equal, and with the others in turn. */
  public void tick(long nowMillis) {
    List<NodeId> peers = host.connected();
    summaries.keySet().retainAll(peers);
    inFlight.keySet().retainAll(peers);
    if (!hasCatalog && noHolderHasCatalog()) {
      create();
    }
    ticks++;
    for (int i = 0; i < peers.size(); i++) {
      Summary known = summaries.get(peers.get(i));
      boolean inTurn =
          ticks % ((long) TICKS_PER_DIGEST * peers.size()) == (long) TICKS_PER_DIGEST * i;
      if (inTurn || !hasCatalog || known == null || !known.stored().equals(stored)) {
        sendSummary(peers.get(i), /* wantsReply= */ true);
      }
    }
    settle(nowMillis);
    advanceQueue(nowMillis);
    if (!queue.isEmpty()) {
      if (queue.tick() * TICK_MILLIS >= DEADLINE_MILLIS) {
        answer(queue.takeAll(), NOT_CAUGHT_UP);
      } else {
        sendProbes();
      }
    }
  }

  /** True at the founder of a cluster, and if every copy was lost. */
  private boolean noHolderHasCatalog() {
    Set<NodeId> holders = host.holders();
    return !holders.isEmpty()
        && holders.stream().allMatch(node -> node.equals(self) || summaries.containsKey(node))
        && summaries.values().stream().noneMatch(Summary::hasCatalog);
  }

  private void adopt(CatalogState next) {
    state = next;
    content = next.content(content);
    hasCatalog = true;
    host.publish(content);
    // After a failure the summary stays behind, so peers send again.
    Reply _ = store(next);
  }

  private Reply store(CatalogState next) {
    Reply outcome = host.store(next);
    if (outcome.equals(Reply.OK)) {
      stored = next.seen();
    }
    return outcome;
  }

  private void sendSummary(NodeId peer, boolean wantsReply) {
    host.send(peer, new Summary(stored, hasCatalog, wantsReply));
  }

  /** Sends a peer what it lacks, one delta at a time. */
  private void push(NodeId peer, long nowMillis) {
    Summary known = summaries.get(peer);
    InFlight last = inFlight.get(peer);
    boolean busy = last != null && nowMillis < last.lostAtMillis() && !hasStored(peer, last.seen());
    if (known == null) {
      sendSummary(peer, /* wantsReply= */ true);
    } else if (hasCatalog && !busy && !hasStored(peer, state.seen())) {
      Delta delta = state.since(known.stored());
      inFlight.put(
          peer,
          new InFlight(
              state.seen(), nowMillis + TICK_MILLIS + delta.valueBytes() / BYTES_PER_MILLI));
      host.send(peer, delta);
    }
  }

  private boolean hasStored(NodeId peer, VersionVector writes) {
    Summary known = summaries.get(peer);
    return known != null && known.hasCatalog() && known.stored().coversAll(writes);
  }

  private void settle(long nowMillis) {
    while (!waiting.isEmpty()) {
      Waiting first = waiting.getFirst();
      Predicate<NodeId> confirmed = peer -> hasStored(peer, first.needed());
      boolean majority = isMajority(confirmed);
      if (nowMillis < first.deadlineMillis()
          && !(majority && host.connected().stream().allMatch(confirmed))) {
        return;
      }
      answer(waiting.removeFirst().updates(), majority ? Reply.OK : UNCONFIRMED);
    }
  }

  /**
   * Whether this node and the matching peers are more than half of the holders and connected nodes.
   * In a new cluster, expected holders count even before they join.
   */
  private boolean isMajority(Predicate<NodeId> matches) {
    TreeSet<NodeId> others = new TreeSet<>(host.holders());
    boolean holdersKnown = !others.isEmpty();
    others.addAll(host.connected());
    others.remove(self);
    return (holdersKnown || !others.isEmpty())
        && 2 * (others.stream().filter(matches).count() + 1)
            > Math.max(others.size() + 1, host.foundingCopies());
  }

  private static void answer(List<Update> updates, Reply reply) {
    updates.forEach(update -> update.reply().accept(reply));
  }
}
