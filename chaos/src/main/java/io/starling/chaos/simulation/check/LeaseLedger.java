package io.starling.chaos.simulation.check;

import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Which member lends which primary a segment, and to whom it has promised the next epoch: never
 * both at a time (I2).
 */
public final class LeaseLedger {
  private record Place(int segment, NodeId lender) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int bySegment = Integer.compare(segment, other.segment);
      return bySegment != 0 ? bySegment : lender.compareTo(other.lender);
    }
  }

  private record Lease(long epoch, NodeId primary, BooleanSupplier isCounted) {
    Lease inNextEpoch() {
      return new Lease(epoch + 1, primary, isCounted);
    }

    boolean outlasts(Lease other) {
      return epoch > other.epoch || (epoch == other.epoch && !other.isCounted.getAsBoolean());
    }

    @Override
    public String toString() {
      return primary + " holds a lease in epoch " + epoch;
    }
  }

  private record Promised(long epoch, NodeId proposer) {}

  private final TreeMap<Place, Lease> leases = new TreeMap<>();

  /** Lent to another than the primary: they count from when that one leads the next epoch. */
  private final TreeMap<Place, Lease> ofSuccessors = new TreeMap<>();

  private final TreeMap<Place, Promised> promises = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<Long, NodeId>> primaries = new TreeMap<>();

  /**
   * A primary, or its heir, has received a lease; perhaps when it leads the next epoch already.
   *
   * @param isCounted whether, at the time of the call, the holder may still count it
   */
  public void lent(
      int segment, long epoch, NodeId lender, NodeId holder, BooleanSupplier isCounted) {
    Place place = new Place(segment, lender);
    Lease lease = new Lease(epoch, holder, isCounted);
    if (holder.equals(primariesOf(segment).get(epoch + 1))) {
      counts(place, lease.inNextEpoch());
    } else if (holder.equals(primariesOf(segment).getOrDefault(epoch, holder))) {
      counts(place, lease);
    } else {
      ofSuccessors.put(place, lease);
    }
  }

  /** A primary has come to an epoch: what it was lent in the one before counts on. */
  public void leads(int segment, long epoch, NodeId primary) {
    primariesOf(segment).put(epoch, primary);
    for (TreeMap<Place, Lease> held : List.of(new TreeMap<>(leases), ofSuccessors)) {
      held.forEach((place, lease) -> {
        if (place.segment == segment && lease.epoch + 1 == epoch && lease.primary.equals(primary)) {
          counts(place, lease.inNextEpoch());
        }
      });
    }
  }

  private Map<Long, NodeId> primariesOf(int segment) {
    return primaries.computeIfAbsent(segment, _ -> new TreeMap<>());
  }

  private void counts(Place place, Lease lease) {
    leases.merge(place, lease, (known, late) -> known.outlasts(late) ? known : late);
    Promised promised = promises.get(place);
    if (promised != null) {
      check(place, lease, promised);
    }
  }

  /** A member promises the decision of an epoch to a proposer. */
  public void promised(int segment, long epoch, NodeId lender, NodeId proposer) {
    Place place = new Place(segment, lender);
    Promised promised = new Promised(epoch, proposer);
    promises.put(place, promised);
    Lease lease = leases.get(place);
    if (lease != null) {
      check(place, lease, promised);
    }
  }

  /** A node's disk went back in time. What it had promised itself, no other node relies on. */
  public void rolledBack(NodeId node) {
    promises
        .entrySet()
        .removeIf(
            each -> each.getKey().lender.equals(node) && each.getValue().proposer.equals(node));
  }

  private static void check(Place place, Lease lease, Promised promised) {
    boolean toAnother = !promised.proposer.equals(lease.primary);
    if (toAnother && promised.epoch == lease.epoch + 1 && lease.isCounted.getAsBoolean()) {
      throw new InvariantViolatedException(
          Invariant.I2, place.segment, place + " promised " + promised + " while " + lease);
    }
  }
}
