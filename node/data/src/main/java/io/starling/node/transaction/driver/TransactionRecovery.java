package io.starling.node.transaction.driver;

import io.starling.node.command.Access;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Forget;
import io.starling.node.transaction.proto.TransactionProto.Id;
import io.starling.node.transaction.proto.TransactionProto.Ids;
import io.starling.node.transaction.proto.TransactionProto.Inquire;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.keyspace.TransactionId;
import io.starling.storage.keyspace.TransactionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Finishes transactions for the segments that one event loop leads. It works from their stored
 * records alone, so any primary continues where another one stopped.
 */
public final class TransactionRecovery {
  private static final long SCAN_NANOS = Duration.ofMillis(100).toNanos();

  /** Settling costs each participant a disk sync, so commit records are collected first. */
  private static final int SCANS_PER_SETTLING = 10;

  private static final int REQUESTS_MAX = 1_024;
  private static final int SETTLED_AT_ONCE_MAX = 8_192;

  /**
   * A record and the segment that stores it.
   *
   * @param large whether it is the intent of a large request
   */
  public record Stored(int segment, TransactionRecord record, boolean large) {}

  private final SegmentRouter router;
  private final Function<TransactionRecord.Kind, List<Stored>> records;
  private final Set<Stored> inquiring = new LinkedHashSet<>();
  private final ResolveQueue largeIntents = new ResolveQueue(1);
  private final Set<Integer> settling = new TreeSet<>();
  private final Set<Stored> inDoubt = new LinkedHashSet<>();
  private Consumer<Stored> abortedInDoubt = intent -> {};
  private Set<Stored> intentsAtLastScan = Collections.emptySet();
  private Map<Stored, Long> keptForDriverSince = Collections.emptyMap();
  private long scannedNanos;
  private long scans;

  /**
   * @param records lists those of the serving primaries
   */
  public TransactionRecovery(
      SegmentRouter router, Function<TransactionRecord.Kind, List<Stored>> records, long nowNanos) {
    this.router = router;
    this.records = records;
    this.scannedNanos = nowNanos;
  }

  public void tick(long nowNanos) {
    if (nowNanos - scannedNanos < SCAN_NANOS) {
      return;
    }
    scannedNanos = nowNanos;
    List<Stored> intents = records.apply(TransactionRecord.Kind.INTENT);
    for (Stored intent : intents) {
      if (intentsAtLastScan.contains(intent)
          && inquiring.size() - largeIntents.waitingCount() < REQUESTS_MAX
          && inquiring.add(intent)) {
        inquire(intent);
      }
    }
    intentsAtLastScan = new LinkedHashSet<>(intents);
    inDoubt.retainAll(intentsAtLastScan);
    if (++scans % SCANS_PER_SETTLING == 0) {
      settleAll();
      largeIntents.passStalled();
    }
  }

  /** The intents whose anchor did not answer the latest inquiry. */
  public List<Stored> inDoubt() {
    return List.copyOf(inDoubt);
  }

  /** Reports those of them that end in an abort: the anchor may have lost its commit record. */
  public void onAbortInDoubt(Consumer<Stored> listener) {
    abortedInDoubt = listener;
  }

  private void inquire(Stored intent) {
    StepSender sender = senderOf(intent);
    Step.Builder step =
        sender.step(0).setInquire(Inquire.newBuilder().setParticipant(intent.segment()));
    router.submit(
        sender.read(intent.record().peer(), step),
        reply -> {
          if (reply instanceof Reply.Failure) {
            inDoubt.add(intent);
          } else if (inDoubt.remove(intent) && StepStatus.ABORTED.is(reply)) {
            abortedInDoubt.accept(intent);
          }
          if (StepStatus.COMMITTED.is(reply) && intent.large()) {
            largeIntents.add(sender, intent.segment(), () -> inquiring.remove(intent));
          } else if (StepStatus.COMMITTED.is(reply) || StepStatus.ABORTED.is(reply)) {
            sender.resolve(
                intent.segment(), StepStatus.COMMITTED.is(reply), () -> inquiring.remove(intent));
          } else {
            inquiring.remove(intent);
          }
        });
  }

  private List<Stored> dueCommitRecords() {
    Map<Stored, Long> kept = new LinkedHashMap<>();
    List<Stored> due = new ArrayList<>();
    for (Stored commit : records.apply(TransactionRecord.Kind.COMMIT)) {
      boolean forDriver = commit.record().peer() == commit.segment();
      long since = keptForDriverSince.getOrDefault(commit, scannedNanos);
      if (forDriver) {
        kept.put(commit, since);
      }
      if (!forDriver || scannedNanos - since >= DecisionInquiry.RETENTION.toNanos()) {
        due.add(commit);
      }
    }
    keptForDriverSince = kept;
    return due;
  }

  private void settleAll() {
    groupBy(dueCommitRecords(), commit -> commit.record().peer())
        .forEach((participant, commits) -> {
          if (settling.size() < REQUESTS_MAX && settling.add(participant)) {
            settle(participant, commits.subList(0, Math.min(commits.size(), SETTLED_AT_ONCE_MAX)));
          }
        });
  }

  /**
   * A commit record must outlive its intent on disk, or a power loss would turn it into an abort.
   */
  private void settle(int participant, List<Stored> commits) {
    StepSender sender = senderOf(commits.getFirst());
    Step.Builder step = sender.step(0).setSettle(Ids.newBuilder().addAllIds(idsOf(commits)));
    router.submit(
        sender.write(participant, step, Access.EDIT),
        reply -> {
          settling.remove(participant);
          if (reply instanceof Reply.Bulk(byte[] bytes)) {
            Set<TransactionId> settled = new LinkedHashSet<>();
            Steps.parse(Ids.parser(), bytes)
                .getIdsList()
                .forEach(id -> settled.add(Steps.decode(id)));
            groupBy(
                    commits.stream()
                        .filter(commit -> settled.contains(commit.record().id()))
                        .toList(),
                    Stored::segment)
                .forEach((anchor, done) -> forget(anchor, participant, done));
          }
        });
  }

  private void forget(int anchor, int participant, List<Stored> commits) {
    StepSender sender = senderOf(commits.getFirst());
    Step.Builder step =
        sender
            .step(0)
            .setForget(Forget.newBuilder().setParticipant(participant).addAllIds(idsOf(commits)));
    router.submit(sender.write(anchor, step, Access.EDIT), ignored -> {});
  }

  private StepSender senderOf(Stored stored) {
    return new StepSender(router, stored.record().id(), WriteLevel.QUORUM);
  }

  private static List<Id> idsOf(List<Stored> stored) {
    return stored.stream().map(each -> Steps.encode(each.record().id())).toList();
  }

  private static SortedMap<Integer, List<Stored>> groupBy(
      List<Stored> all, ToIntFunction<Stored> segment) {
    SortedMap<Integer, List<Stored>> groups = new TreeMap<>();
    all.forEach(
        each -> groups.computeIfAbsent(segment.applyAsInt(each), _ -> new ArrayList<>()).add(each));
    return groups;
  }
}
