package io.starling.node.actions.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.ControlTurn;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.DimensionService;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.dimensions.TrackedValues;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.history.SavedHistory;
import io.starling.node.json.Json;
import io.starling.node.rpc.CallMessage;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the {@link SavedHistory} of the cluster for a backup, and distributes it in a restore. A
 * call cannot carry a history, but its answer can: so the restoring node offers an item, and each
 * node that needs it fetches it. Thread-safe.
 */
public final class HistoryBackup {
  private static final int OFFERS_MAX = 16;
  private static final int OFFER_BYTES_MAX = CallMessage.TEXT_LENGTH_MAX / 4 * 3;

  /** Longer than any call, which never completes on a node that stops. */
  private static final long WAIT_SECONDS = 15;

  /** One call at a time would take most of a minute on a busy cluster. */
  private static final int CALLS_IN_FLIGHT = 16;

  private final NodeParts parts;
  private final ControlLoop loop;
  private final ControlTurn turn;
  private final ClusterCalls calls;
  private final DimensionService dimensions;
  private final Demand demand;
  private final Map<String, byte[]> offers = new ConcurrentHashMap<>();
  private final AtomicLong offerNumbers = new AtomicLong();

  /** This node's history of total demand, as text. */
  public record Demand(Supplier<String> export, Consumer<String> restore) {}

  HistoryBackup(
      NodeParts parts,
      ControlLoop loop,
      ClusterCalls calls,
      DimensionService dimensions,
      Demand demand) {
    this.parts = parts;
    this.loop = loop;
    this.turn = new ControlTurn(loop.thread());
    this.calls = calls;
    this.dimensions = dimensions;
    this.demand = demand;
  }

  /**
   * Blocks. What cannot be collected is reported as an item, and never fails the backup of keys.
   */
  public void save(BiConsumer<String, byte[]> items) {
    Consumer<String> missing = what -> items.accept(SavedHistory.MISSING, what.getBytes(UTF_8));
    await(CompletableFuture.supplyAsync(loop.events()::save, loop.thread()))
        .ifPresentOrElse(
            events -> items.accept(SavedHistory.EVENTS, events),
            () -> missing.accept("the announced events: the node is busy"));
    String total = demand.export().get();
    if (!total.isEmpty()) {
      items.accept(SavedHistory.DEMAND, total.getBytes(US_ASCII));
    }
    await(dimensions.withTracker(tracker -> tracker.values().save()))
        .ifPresentOrElse(
            all ->
                all.forEach(saved ->
                    items.accept(SavedHistory.DIMENSION, Json.write(saved).getBytes(UTF_8))),
            () -> missing.accept("the history of key dimensions: the node is busy"));
    int unanswered = saveSegments(items);
    if (unanswered > 0) {
      missing.accept(
          "the load history of "
              + unanswered
              + " segments: their nodes did not answer, or run an earlier release");
    }
  }

  /** Returns for how many segments no member answered. */
  private int saveSegments(BiConsumer<String, byte[]> items) {
    Set<NodeId> failed = ConcurrentHashMap.newKeySet();
    int unanswered = 0;
    int count = parts.configurations().segmentCount();
    for (int first = 0; first < count; first += CALLS_IN_FLIGHT) {
      List<CompletableFuture<Optional<byte[]>>> batch =
          IntStream.range(first, Math.min(count, first + CALLS_IN_FLIGHT))
              .mapToObj(segment -> fetch(segment, failed))
              .toList();
      for (int i = 0; i < batch.size(); i++) {
        Optional<byte[]> history = batch.get(i).join();
        if (history.isEmpty()) {
          unanswered++;
        } else if (history.get().length > 0) {
          items.accept(Integer.toString(first + i), history.get());
        }
      }
    }
    return unanswered;
  }

  /** Asks the members until one has a history. A node that has failed is not waited for again. */
  private CompletableFuture<Optional<byte[]>> fetch(int segment, Set<NodeId> failed) {
    CompletableFuture<Optional<byte[]>> history =
        CompletableFuture.completedFuture(Optional.empty());
    for (NodeId member : membersOf(segment)) {
      history =
          history.thenCompose(known ->
              failed.contains(member) || known.map(bytes -> bytes.length > 0).orElse(false)
                  ? CompletableFuture.completedFuture(known)
                  : ask(member, segment, failed).thenApply(answer -> answer.or(() -> known)));
    }
    return history;
  }

  private CompletableFuture<Optional<byte[]>> ask(NodeId member, int segment, Set<NodeId> failed) {
    return calls
        .call(member, PeerAction.SEGMENT_HISTORY, Map.of("segment", Integer.toString(segment)))
        .exceptionally(failure -> CallResult.NO_RESPONSE)
        .completeOnTimeout(CallResult.NO_RESPONSE, WAIT_SECONDS, TimeUnit.SECONDS)
        .thenApply(result -> {
          if (!result.isDone()) {
            failed.add(member);
            return Optional.empty();
          }
          return Optional.of(Base64.getDecoder().decode(result.text()));
        });
  }

  /** The primary first. */
  private List<NodeId> membersOf(int segment) {
    Configuration known = parts.configurations().of(segment);
    return known == null
        ? List.of()
        : Stream.concat(Stream.of(known.primary()), known.members().stream()).distinct().toList();
  }

  /** Answers {@link PeerAction#SEGMENT_HISTORY}. */
  Outcome segmentHistory(Map<String, String> parameters) {
    int segment = SavedHistory.segmentOf(parameters.getOrDefault("segment", ""));
    return turn.of(
            _ -> {
              LoadHistory<SegmentQuantity> history = store().ofSegment(segment);
              return new Outcome.Done(
                  history == null || history.isEmpty()
                      ? ""
                      : Base64.getEncoder().encodeToString(HistoryCodec.encode(history, 0)));
            })
        .perform(parameters);
  }

  /**
   * Gives an item to the live nodes that keep it. Completes with the reason if one did not take it.
   */
  public CompletableFuture<Optional<String>> restore(String subject, byte[] item) {
    int segment = SavedHistory.segmentOf(subject);
    if (segment >= parts.configurations().segmentCount()
        || (segment < 0
            && !List.of(SavedHistory.EVENTS, SavedHistory.DEMAND, SavedHistory.DIMENSION)
                .contains(subject))) {
      return refusal("the subject must be events, demand, dimension or the number of a segment");
    }
    // The node that takes events tells the others.
    boolean local = subject.equals(SavedHistory.EVENTS);
    List<NodeId> live = parts.liveNodes();
    List<NodeId> targets =
        local
            ? List.of(self())
            : segment < 0 ? live : membersOf(segment).stream().filter(live::contains).toList();
    if (targets.isEmpty()) {
      return refusal("no node that keeps it is up");
    }
    if (!local && item.length > OFFER_BYTES_MAX) {
      return refusal("a history has at most " + OFFER_BYTES_MAX + " bytes");
    }
    return offers.size() >= OFFERS_MAX
        ? refusal("too many histories are being restored")
        : offer(subject, item, targets);
  }

  private CompletableFuture<Optional<String>> offer(
      String subject, byte[] item, List<NodeId> targets) {
    String offer = Long.toString(offerNumbers.incrementAndGet());
    offers.put(offer, item);
    Map<String, String> parameters =
        Map.of("subject", subject, "from", self().toHex(), "offer", offer);
    CompletableFuture<Optional<String>> failure =
        CompletableFuture.completedFuture(Optional.empty());
    for (NodeId node : targets) {
      failure =
          failure.thenCombine(
              calls.call(node, PeerAction.RESTORE_HISTORY, parameters),
              (earlier, result) ->
                  earlier.isPresent() || result.isDone()
                      ? earlier
                      : Optional.of("node " + node + " " + ClusterCalls.failure(result)));
    }
    return failure.whenComplete((result, thrown) -> offers.remove(offer));
  }

  private static CompletableFuture<Optional<String>> refusal(String reason) {
    return CompletableFuture.completedFuture(Optional.of(reason));
  }

  /** Answers {@link PeerAction#OFFERED_HISTORY}. */
  Outcome offered(Map<String, String> parameters) {
    byte[] item = offers.get(parameters.getOrDefault("offer", ""));
    return item == null || item.length > OFFER_BYTES_MAX
        ? new Outcome.Refused("the offer has ended")
        : new Outcome.Done(Base64.getEncoder().encodeToString(item));
  }

  /** Answers {@link PeerAction#RESTORE_HISTORY}. */
  Outcome takeOffer(Map<String, String> parameters) {
    try {
      NodeId from = NodeId.parse(parameters.getOrDefault("from", ""));
      String offer = parameters.getOrDefault("offer", "");
      byte[] item = from.equals(self()) ? offers.get(offer) : null;
      if (item == null) {
        CallResult fetched = call(from, PeerAction.OFFERED_HISTORY, Map.of("offer", offer));
        if (!fetched.isDone()) {
          return new Outcome.Refused("cannot fetch the history: " + fetched.text());
        }
        item = Base64.getDecoder().decode(fetched.text());
      }
      return take(parameters.getOrDefault("subject", ""), item);
    } catch (IllegalArgumentException | UncheckedIOException malformed) {
      return new Outcome.Refused("the history is malformed");
    }
  }

  private Outcome take(String subject, byte[] item) {
    return switch (subject) {
      case SavedHistory.EVENTS -> loop.events().restoring(item).perform(Map.of());
      case SavedHistory.DEMAND -> {
        demand.restore().accept(new String(item, US_ASCII));
        yield new Outcome.Done("restored");
      }
      case SavedHistory.DIMENSION ->
          takeDimension(Json.readUnchecked(TrackedValues.Saved.class, new String(item, UTF_8)));
      default -> turn.of(_ -> takeSegment(SavedHistory.segmentOf(subject), item)).perform(Map.of());
    };
  }

  private Outcome takeDimension(TrackedValues.Saved saved) {
    if (!parts.settings().keyPatterns().dimensions().contains(saved.dimension())) {
      return new Outcome.Refused("it has no key dimension " + saved.dimension());
    }
    return await(
            dimensions.<Outcome>withTracker(tracker -> {
              tracker.values().restore(saved, System.currentTimeMillis());
              return new Outcome.Done("restored");
            }))
        .orElse(new Outcome.Refused("the node is busy, or the history is malformed"));
  }

  private Outcome takeSegment(int segment, byte[] item) {
    if (segment < 0) {
      return new Outcome.Refused("the subject is unknown");
    }
    try {
      store().merge(new HistoryPart(segment, item), System.currentTimeMillis());
    } catch (IllegalArgumentException malformed) {
      return new Outcome.Refused("the history is malformed");
    }
    return store().ofSegment(segment) == null
        ? new Outcome.Refused("it keeps at most " + LoadHistoryStore.SEGMENTS_MAX + " histories")
        : new Outcome.Done("restored");
  }

  private LoadHistoryStore store() {
    return loop.controller().load().history();
  }

  private NodeId self() {
    return parts.disk().nodeId();
  }

  private CallResult call(NodeId node, PeerAction action, Map<String, String> parameters) {
    return await(calls.call(node, action, parameters)).orElse(CallResult.NO_RESPONSE);
  }

  /** Empty if it fails or takes too long. */
  private static <T> Optional<T> await(CompletableFuture<T> result) {
    return result
        .thenApply(Optional::of)
        .exceptionally(failure -> Optional.empty())
        .completeOnTimeout(Optional.empty(), WAIT_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
