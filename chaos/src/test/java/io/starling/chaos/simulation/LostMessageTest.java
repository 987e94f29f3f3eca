package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.PeerMessage;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Segments move in every way there is, while clients use them; again and again, and each time
 * another one of the messages that this takes is lost, whoever it is from and to.
 */
@Tag("long")
class LostMessageTest {
  private static final int NONE = -1;
  private static final int SEGMENT = 1;
  private static final int WRITES_TO_ONE = 25;

  /** In which a newcomer gets its share. */
  private static final Duration SETTLING = Duration.ofSeconds(20);

  /** A way in which segments come to move. */
  enum Way {
    /** One copy, with the primary role. */
    COPY,
    /** The primary role alone. */
    ROLE,
    /** From one node to three. */
    GROWTH,
    /** A member is dead. */
    REPLACEMENT,
    /** A node is emptied. */
    DRAIN,
    /** A newcomer is given what the others have too much of. */
    BALANCE
  }

  @ParameterizedTest
  @CsvSource({
    "COPY, 1",
    "ROLE, 1",
    "ROLE, 2",
    "GROWTH, 1",
    "REPLACEMENT, 1",
    "DRAIN, 1",
    "BALANCE, 2"
  })
  void noSingleLostMessageKeepsASegmentFromMoving(Way way, long seed) {
    int messages = new Move(way, seed, NONE).run();
    assertTrue(messages > 5, () -> "a move takes some messages, not " + messages);
    for (int lost = 0; lost < messages; lost++) {
      new Move(way, seed, lost).run();
    }
  }

  /** One move, in a cluster of its own. */
  private static final class Move implements Sabotage {
    private final Way way;
    private final String name;
    private final int lost;
    private final Stage stage;
    private boolean moving;
    private int messages;
    private int writes;

    Move(Way way, long seed, int lost) {
      this.way = way;
      this.name = way + " of seed " + seed + " without message " + lost;
      this.lost = lost;
      this.stage = new Stage(seed, fits(way), this);
    }

    private static Predicate<RunCharacter> fits(Way way) {
      return switch (way) {
        case COPY, ROLE, REPLACEMENT, DRAIN -> drawn -> isLike(drawn, 4, 4, false);
        case GROWTH -> drawn -> isLike(drawn, 5, 1, false);
        case BALANCE -> drawn -> isLike(drawn, 4, 3, true);
      };
    }

    private static boolean isLike(RunCharacter drawn, int machines, int first, boolean balances) {
      return drawn.replicas() == 3
          && drawn.machines() == machines
          && drawn.startsWith() == first
          && drawn.layout().segmentCount() > SEGMENT
          && (drawn.load() != null) == balances;
    }

    /** Returns how many messages there were. */
    int run() {
      try {
        stage.open();
        moving = true;
        stage.await("moved", begin());
        stage.settle();
        moving = false;
        stage.judge();
        return messages;
      } catch (InvariantViolatedException violated) {
        throw new AssertionError(name, violated);
      }
    }

    /** Begins; answers whether it is done. */
    private BooleanSupplier begin() {
      Configuration known = latest();
      Machine primary = stage.primary(SEGMENT);
      switch (way) {
        case COPY -> {
          Machine coming = stage.outsider(SEGMENT);
          stage.replace(SEGMENT, primary, coming);
          return () -> latest().primary().equals(coming.id());
        }
        case ROLE -> {
          NodeId next = known.othersThan(known.primary()).getFirst();
          stage.move(SEGMENT, next, known.members());
          return () -> latest().primary().equals(next);
        }
        case GROWTH -> {
          stage.cluster().machines().get(1).join();
          stage.cluster().machines().get(2).join();
          return () -> latest().members().size() == 3;
        }
        case REPLACEMENT -> {
          primary.depart();
          return () -> !latest().hasMember(primary.id());
        }
        case DRAIN -> {
          primary.drain();
          return () -> !latest().hasMember(primary.id());
        }
        case BALANCE -> {
          Machine newcomer = stage.cluster().machines().get(3);
          newcomer.join();
          long until = stage.cluster().queue().nowNanos() + SETTLING.toNanos();
          return () -> stage.cluster().queue().nowNanos() > until;
        }
      }
      throw new IllegalStateException("no way: " + way);
    }

    private Configuration latest() {
      return stage.latest(SEGMENT);
    }

    /** Loses one message about the segments that move. */
    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      return moving && isConcerned(message) && messages++ == lost;
    }

    private boolean isConcerned(PeerMessage message) {
      return switch (message) {
        case PeerMessage.Agreement agreement ->
            !isLikeACopy() && agreement.message().segment() == SEGMENT;
        case PeerMessage.Replication replica ->
            replica.message().segment() == SEGMENT && counts(replica.message());
        case PeerMessage.Migration migration -> true;
        case PeerMessage.Forwarding request -> false;
        case PeerMessage.Assignment map -> false;
        case PeerMessage.Lease heartbeat -> false;
        case PeerMessage.Status status -> false;
        case PeerMessage.Membership membership -> false;
        case PeerMessage.WakeUp wakeUp -> false;
        case PeerMessage.Notice notice -> false;
        case PeerMessage.PubSub pubSub -> false;
        case PeerMessage.Probe probe -> false;
        case PeerMessage.Ping ping -> false;
        case PeerMessage.Lineages table -> false;
      };
    }

    /**
     * Clients write all the time: of what that takes some will do. What is new in these ways is how
     * they begin and end.
     */
    private boolean counts(ReplicaMessage message) {
      return switch (message) {
        case ReplicaMessage.Stage wanted -> true;
        case Release release -> true;
        case LearnerReport report -> true;
        case Append append -> !isLikeACopy() && writes++ % WRITES_TO_ONE == 0;
        case Appended appended -> !isLikeACopy() && writes++ % WRITES_TO_ONE == 0;
        default -> !isLikeACopy();
      };
    }

    private boolean isLikeACopy() {
      return way == Way.REPLACEMENT || way == Way.DRAIN || way == Way.BALANCE;
    }
  }
}
