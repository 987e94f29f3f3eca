package io.starling.node.control.migration;

import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Capacity that this node has reserved for inbound migrations. A reservation counts as used at
 * once, so sources acting on the same stale status cannot overload one target.
 */
final class InboundReservations {
  /** After its first grant, a process compiles the code that receives copies for this long. */
  private static final Duration COMPILING = Duration.ofSeconds(20);

  /** Such a copy takes seconds, and the writers of its segment wait if the target lags. */
  private static final long LARGE_BYTES = 32 << 20;

  /** The copy of a grant that has ended may be missing from the admission state for this long. */
  private static final Duration UNMEASURED = Duration.ofSeconds(2);

  private final List<Grant> ended = new ArrayList<>();

  /** A segment is moved by one source at a time: the primary of its latest epoch. */
  private final TreeMap<Integer, Grant> grants = new TreeMap<>();

  private final MigrationSettings settings;
  private final Clients clients;
  private @Nullable Long firstGrantNanos;
  private @Nullable NodeId settlingSource;
  private long settlingUntilNanos;

  private record Grant(NodeId source, long number, Offer offer, long untilNanos) {
    boolean isOf(NodeId from, long numberOfIt) {
      return source.equals(from) && number == numberOfIt;
    }

    boolean isForBalance() {
      return offer.kind() == MoveKind.BALANCE;
    }
  }

  InboundReservations(MigrationSettings settings, Clients clients) {
    this.settings = settings;
    this.clients = clients;
  }

  /** Grants or declines. The same offer again renews its grant. */
  MigrationMessage offered(NodeId from, Offer offer, AdmissionState admission, long nowNanos) {
    expire(nowNanos);
    Grant present = grants.get(offer.segment());
    if (present == null || !present.isOf(from, offer.number())) {
      DeclineReason reason = whyNot(from, offer, present, admission, nowNanos);
      if (reason != null) {
        return new Declined(offer.number(), reason);
      }
    }
    if (firstGrantNanos == null) {
      firstGrantNanos = nowNanos;
    }
    long until = nowNanos + settings.grantLife().toNanos();
    grants.put(offer.segment(), new Grant(from, offer.number(), offer, until));
    return new Granted(offer.number());
  }

  private @Nullable DeclineReason whyNot(
      NodeId from, Offer offer, @Nullable Grant replaced, AdmissionState admission, long nowNanos) {
    if (admission.leaving()) {
      return DeclineReason.LEAVING;
    }
    if (replaced != null && replaced.offer.epoch() > offer.epoch()) {
      return DeclineReason.OUTDATED;
    }
    long others = grantedBytes() - (replaced == null ? 0 : replaced.offer.bytes());
    boolean fits = others == 0 || others + offer.bytes() <= admission.reserveBytesMax();
    double memory = admission.freeMemory().applyAsDouble(offer);
    if (others + offer.bytes() > admission.freeBytes() || offer.bytes() > memory) {
      return DeclineReason.NO_ROOM;
    }
    if (!fits
        || others + sum(ended) + offer.bytes() > memory
        || grants.size() - (replaced == null ? 0 : 1) >= settings.fillsIn()) {
      return DeclineReason.TOO_MANY;
    }
    if (offer.kind() == MoveKind.BALANCE) {
      return whyNoLoad(from, admission, nowNanos);
    }
    // A node that stops may have only seconds to hand its copies over.
    boolean secondLarge =
        offer.kind() != MoveKind.DRAIN && offer.bytes() >= LARGE_BYTES && others >= LARGE_BYTES;
    return secondLarge && clients.arePresent() && isCompiling(nowNanos)
        ? DeclineReason.TOO_MANY
        : null;
  }

  private boolean isCompiling(long nowNanos) {
    return firstGrantNanos == null || nowNanos - firstGrantNanos < COMPILING.toNanos();
  }

  /**
   * Load comes from one source at a time, and what has come must be felt before more does.
   * Saturated sources do not wait for each other: each plans with only its part of this node's
   * room.
   */
  private @Nullable DeclineReason whyNoLoad(NodeId from, AdmissionState admission, long nowNanos) {
    if (admission.busy()) {
      return DeclineReason.BUSY;
    }
    boolean settlingForAnother =
        settlingSource != null && !settlingSource.equals(from) && nowNanos - settlingUntilNanos < 0;
    long under = grants.values().stream().filter(Grant::isForBalance).count();
    boolean ofAnother =
        grants.values().stream()
            .anyMatch(grant -> grant.isForBalance() && !grant.source.equals(from));
    boolean waits = (settlingForAnother || ofAnother) && !admission.saturated().contains(from);
    if (waits || under >= settings.batchIn()) {
      return DeclineReason.NOT_CAUGHT_UP;
    }
    return null;
  }

  /** The source says that a move is over. */
  void ended(NodeId from, long number, long nowNanos) {
    grants
        .values()
        .removeIf(grant -> {
          boolean ends = grant.isOf(from, number);
          if (ends) {
            ended.add(new Grant(from, number, grant.offer, nowNanos + UNMEASURED.toNanos()));
          }
          if (ends && grant.isForBalance()) {
            settlingSource = from;
            settlingUntilNanos = nowNanos + settings.settle().toNanos();
          }
          return ends;
        });
  }

  /** Takes everything back: what has begun to come goes on, nothing else begins. */
  void revoke() {
    grants.clear();
  }

  /** Takes back what nobody has renewed. */
  void expire(long nowNanos) {
    grants.values().removeIf(grant -> nowNanos - grant.untilNanos >= 0);
    ended.removeIf(grant -> nowNanos - grant.untilNanos >= 0);
  }

  /** The segments that may come. */
  SortedSet<Integer> admitted() {
    return new TreeSet<>(grants.keySet());
  }

  boolean admits(int segment) {
    return grants.containsKey(segment);
  }

  /** Bytes of all that was granted. */
  long grantedBytes() {
    return sum(grants.values());
  }

  private static long sum(Collection<Grant> all) {
    return all.stream().mapToLong(grant -> grant.offer.bytes()).sum();
  }

  /** Copies for which room was granted. */
  int count() {
    return grants.size();
  }
}
