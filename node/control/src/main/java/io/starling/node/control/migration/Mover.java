package io.starling.node.control.migration;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Ended;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent.RampFailed;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.protocol.TargetConfiguration.Haste;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in all moves: takes what is wanted of its own segments to their replicas as room
 * is granted elsewhere, and grants room to others.
 */
public final class Mover {
  private final NodeId self;
  private final Output output;
  private final InboundReservations inbound;
  private final OutboundMigrations outbound;
  private final Probations probations;
  private final Clients clients;
  private final MoveWindow window;
  private final TreeMap<Integer, Configuration> known = new TreeMap<>();
  private final TreeMap<Integer, MigrationRequest> wanted = new TreeMap<>();

  /** The last offer of each segment to this node, until its epoch ends. */
  private final TreeMap<Integer, Offer> offers = new TreeMap<>();

  private Predicate<NodeId> stays = node -> true;

  private Predicate<NodeId> takesCopies = node -> true;
  private AdmissionState standing = new AdmissionState(false, false, 0, 0);

  /** Where the effects go. */
  public interface Output {
    void send(NodeId to, MigrationMessage message);

    /**
     * What the replicas of these segments should bring about, as far as they are primaries. Others
     * go on with what they were told.
     */
    void aim(SortedMap<Integer, TargetConfiguration> aims);

    /** The segments of which this node may be given a copy; no others. */
    void admit(SortedSet<Integer> segments);

    /** Somebody has brought a segment here on purpose. */
    void moved(Moved news);

    /** A move that has brought a segment here hurts. */
    void takeBack(TakeBack back);

    /** A backup wants to be rid of its copy. */
    void shedWanted(NodeId from, ShedWanted wish);

    /** A move of copies of which this node is the source has come further. */
    void happened(MoveEvent event);
  }

  /**
   * @param firstNumber grows from one process of this node to the next
   */
  public Mover(
      NodeId self, MigrationSettings settings, long firstNumber, Clients clients, Output output) {
    this.self = self;
    this.output = output;
    this.inbound = new InboundReservations(settings, clients);
    this.clients = clients;
    this.window = new MoveWindow(clients);
    this.outbound =
        new OutboundMigrations(
            settings, firstNumber, clients, window, output::send, output::happened);
    this.probations = new Probations(self, settings.probation().toNanos());
  }

  /**
   * A configuration is known here, by whatever way it came. Older ones change nothing.
   *
   * @return the one that it takes the place of; empty if it is the first, or no news
   */
  public Optional<Configuration> adopted(Configuration now, long nowNanos) {
    Configuration former = known.get(now.segment());
    if (former != null && former.epoch() >= now.epoch()) {
      return Optional.empty();
    }
    known.put(now.segment(), now);
    outbound.adopted(now, nowNanos);
    if (former != null) {
      probations.adopted(former, now, causeOf(former, now), nowNanos);
      boolean sameRoles =
          former.members().equals(now.members()) && former.primary().equals(now.primary());
      if (!sameRoles) {
        // It was wanted of others; what is wanted of these will soon be said.
        wanted.remove(now.segment());
      }
    }
    offers.computeIfPresent(
        now.segment(), (segment, offer) -> offer.epoch() < now.epoch() ? null : offer);
    return Optional.ofNullable(former);
  }

  /** Why the members have changed, if this node was the source or the target. */
  private @Nullable MoveKind causeOf(Configuration former, Configuration now) {
    MigrationRequest wish = wanted.get(now.segment());
    Offer offer = offers.get(now.segment());
    if (offer != null && offer.epoch() == former.epoch()) {
      return offer.kind();
    }
    return wish != null && wish.placement().members().equals(now.members()) ? wish.kind() : null;
  }

  /** Sets the copy rate that is kept even if clients wait; 0 if there is none. */
  public void require(double bytesPerSecond) {
    window.require(bytesPerSecond);
  }

  /**
   * Says where segments should be from now on.
   *
   * @param wants by segment; those of which this node is not the primary are passed over
   * @param stayers whether a node is there and means to stay
   * @param holders whether it is there and takes copies, though perhaps no roles
   */
  public void want(
      SortedMap<Integer, MigrationRequest> wants,
      Predicate<NodeId> stayers,
      Predicate<NodeId> holders) {
    takesCopies = holders;
    wanted.clear();
    wanted.putAll(wants);
    stays = stayers;
  }

  /** Says how far the segments of this node are that are on their way elsewhere. */
  public void observe(SortedMap<Integer, MoveProgress> progress, long nowNanos) {
    outbound.observe(progress, nowNanos);
  }

  /** The nodes at which something of a copy from here has arrived not too long ago. */
  public SortedSet<NodeId> arriving() {
    return outbound.arriving();
  }

  /** Lets time pass. */
  public void tick(AdmissionState own, long nowNanos) {
    standing = own;
    probations.tick(own, clients.arePresent(), nowNanos);
    if (own.leaving()) {
      inbound.revoke();
    }
    inbound.expire(nowNanos);
    outbound.tick(stays, takesCopies, nowNanos);
    aimAll(nowNanos);
    output.admit(inbound.admitted());
  }

  /** A copy does not come to an end on its way to a node: begins anew after a pause. */
  public void lost(int segment, NodeId target, long nowNanos) {
    outbound.lost(segment, target, nowNanos);
  }

  /** Starts the queued moves that may start by now. */
  public void goOn(long nowNanos) {
    outbound.startQueued(nowNanos).forEach(segment -> aimAt(segment, nowNanos));
  }

  private void aimAll(long nowNanos) {

    outbound.beginRound(standing.leaving() && isMostlyBackup());
    aim(known, nowNanos);
    goOn(nowNanos);
  }

  /**
   * A draining node keeps its roles until most of its other copies have left. The remaining nodes
   * then make those moves while they still have time to spare.
   */
  private boolean isMostlyBackup() {
    long led = known.values().stream().filter(each -> each.primary().equals(self)).count();
    long held = known.values().stream().filter(each -> each.hasMember(self)).count();
    return held - led > led / 4;
  }

  private void aimAt(int segment, long nowNanos) {
    aim(known.subMap(segment, segment + 1), nowNanos);
  }

  private void aim(SortedMap<Integer, Configuration> segments, long nowNanos) {
    TreeMap<Integer, TargetConfiguration> aims = new TreeMap<>();
    segments.forEach((segment, configuration) -> {
      if (configuration.primary().equals(self)) {
        aims.put(segment, aimOf(configuration, nowNanos));
      }
    });
    output.aim(aims);
  }

  private TargetConfiguration aimOf(Configuration configuration, long nowNanos) {
    MigrationRequest wish = wanted.get(configuration.segment());
    Placement<NodeId> present = new Placement<>(configuration.primary(), configuration.members());
    if (wish == null) {
      outbound.abandon(configuration.segment());
    }
    Placement<NodeId> placement =
        wish == null ? present : outbound.towards(configuration, wish, nowNanos);
    return new TargetConfiguration(
        configuration.epoch(),
        placement,
        probations.keepers(configuration.segment(), stays),
        wish == null || placement.equals(present)
            ? Haste.CAUTIOUS
            : hasteOf(configuration.segment(), wish.kind()));
  }

  private Haste hasteOf(int segment, MoveKind kind) {
    return switch (kind) {
      case FILL, SPREAD, DRAIN -> Haste.DIRECT;
      case BALANCE, UNDO, MANUAL -> clients.waitFor(segment) ? Haste.URGENT : Haste.CAUTIOUS;
    };
  }

  /** Takes a message of another node. */
  public void receive(NodeId from, MigrationMessage message, long nowNanos) {
    switch (message) {
      case Offer offer -> {
        boolean renewal = inbound.admits(offer.segment());
        MigrationMessage answer = inbound.offered(from, offer, standing, nowNanos);
        if (!renewal) {
          output.admit(inbound.admitted());
        }
        if (answer instanceof Granted) {
          offers.put(offer.segment(), offer);
          answer = new Granted(offer.number(), clients.waitAt(self));
        }
        output.send(from, answer);
      }
      case Granted granted -> {
        if (granted.clientsWait()) {
          window.toldOfQueue(from, nowNanos);
        }
        outbound.granted(from, granted.number()).ifPresent(segment -> aimAt(segment, nowNanos));
      }
      case Declined declined ->
          outbound.declined(from, declined.number(), declined.reason(), nowNanos);
      case Ended ended -> {
        inbound.ended(from, ended.number(), nowNanos);
        output.admit(inbound.admitted());
      }
      case Moved moved -> output.moved(moved);
      case TakeBack back -> output.takeBack(back);
      case ShedWanted wish -> output.shedWanted(from, wish);
    }
  }

  /** The newcomer of a segment answers reads badly: the move is over, and not tried for a while. */
  public void rampFailed(RampFailed failed, long nowNanos) {
    if (outbound.rampFailed(failed, nowNanos)) {
      aimAll(nowNanos);
    }
  }

  /** Bytes of the reserve that are granted to others. */
  public long grantedBytes() {
    return inbound.grantedBytes();
  }

  /** The copies still to make of the segments that this node leads. */
  public List<WantedCopy> wantedCopies() {
    List<WantedCopy> copies = new ArrayList<>();
    wanted.forEach((segment, request) -> {
      Configuration from = known.get(segment);
      if (from != null && from.primary().equals(self)) {
        for (NodeId node : request.placement().members()) {
          if (!from.hasMember(node)) {
            copies.add(
                new WantedCopy(
                    from, request, node, outbound.isRefused(segment), clients.waitFor(segment)));
          }
        }
      }
    });
    return copies;
  }

  /** Copies on their way to this node. */
  public int movesIn() {
    return inbound.count();
  }

  /** Segments on their way away from this node. */
  public int movesOut() {
    return outbound.copying();
  }

  /** Whether the move of a segment has yet to start. */
  public boolean isQueued(int segment) {
    return outbound.isQueued(segment);
  }

  /** Whether a move is held back because clients wait, or have just done so. */
  public boolean isYielding() {
    return outbound.isYielding();
  }

  /** Whether any move from this node has started, or waits to. */
  public boolean hasMovesOut() {
    return outbound.hasMoves();
  }

  /** Copies on their way away from this node, and those that are next. */
  public List<MoveView> views() {
    return outbound.views();
  }

  /** Segments of which this node is the primary, and to which going back is quick. */
  public List<ProbationView> probations() {
    return probations.views();
  }

  /** Segments whose former members still keep their copies for this node. */
  public int onProbation() {
    return probations.count();
  }
}
