package io.starling.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect.Publication;
import io.starling.node.command.reply.Reply;
import io.starling.node.wire.PubSubCodec;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three nodes under seeded delay, loss, partitions and restarts. A subscriber gets each process's
 * publications once, in order and without a hole, from its subscription until it is closed.
 */
class PubSubSimulationTest {
  private static final Key CHANNEL = Key.of("channel");
  private static final List<NodeId> IDS =
      List.of(new NodeId(1, 0), new NodeId(2, 0), new NodeId(3, 0));
  private static final long STEP_NANOS = 20_000_000;
  private static final int FAULTY_STEPS = 1500;

  enum Faults {
    NONE,
    LOSS,
    RESTARTS,
    PARTITIONS,
    ALL
  }

  @ParameterizedTest
  @EnumSource
  void subscribersMissNothingUnlessTheyAreClosed(Faults faults) {
    int closed = 0;
    for (int seed = 0; seed < Integer.getInteger("starling.pubsub.seeds", 25); seed++) {
      Run run = new Run(seed, faults);
      assertDoesNotThrow(run::play, "seed " + seed);
      closed += run.closed;
    }
    assertEquals(
        faults == Faults.PARTITIONS || faults == Faults.ALL, closed > 0, closed + " closed");
  }

  private static final class Client implements Subscriptions.Listener {
    /** By process, the number of the next publication that it must get. */
    final Map<Integer, Integer> due = new TreeMap<>();

    final Map<Integer, Integer> last = new TreeMap<>();
    boolean closed;

    @Override
    public void onMessage(Reply push) {
      if (closed) {
        return;
      }
      ByteBuffer message =
          ByteBuffer.wrap(((Reply.Bulk) ((Reply.Aggregate) push).items().getLast()).bytes());
      int process = message.getInt();
      int number = message.getInt();
      assertTrue(number > last.getOrDefault(process, -1), "repeated or reordered");
      assertTrue(number <= due.getOrDefault(process, 0), "skipped");
      last.put(process, number);
      due.merge(process, number + 1, Math::max);
    }

    @Override
    public void onLoss(String reason) {
      closed = true;
    }
  }

  private static final class Run {
    final Random random;
    final Faults faults;

    /** Whether a turn has room for only two deliveries. */
    final boolean shortTurns;

    final Map<NodeId, Host> hosts = new TreeMap<>();
    final Map<List<NodeId>, Queue<byte[]>> links = new LinkedHashMap<>();
    int step;
    int processes;
    int closed;
    int isolatedUntilStep;

    Run(long seed, Faults faults) {
      this.random = new Random(seed);
      this.faults = faults;
      this.shortTurns = seed % 2 == 1;
    }

    long now() {
      return step * STEP_NANOS;
    }

    boolean strikes(Faults fault, int oneIn) {
      return step < FAULTY_STEPS
          && (faults == fault || faults == Faults.ALL)
          && random.nextInt(oneIn) == 0;
    }

    void play() {
      IDS.forEach(id -> hosts.put(id, new Host(id)));
      for (; step < FAULTY_STEPS + (shortTurns ? 500 : 100); step++) {
        if (strikes(Faults.PARTITIONS, 400)) {
          isolatedUntilStep = Math.min(FAULTY_STEPS, step + random.nextInt(1400));
        }
        if (strikes(Faults.RESTARTS, 200)) {
          restart(IDS.get(random.nextInt(IDS.size())));
        }
        hosts.values().forEach(Host::act);
        List.copyOf(links.keySet()).forEach(this::deliver);
      }
      for (Host receiver : hosts.values()) {
        for (Host sender : hosts.values()) {
          assertEquals(
              sender.published,
              receiver.client.due.getOrDefault(sender.process, 0),
              "lost at the end");
        }
      }
    }

    void restart(NodeId id) {
      hosts.values().forEach(host -> host.core.disconnected(id));
      hosts.put(id, new Host(id));
    }

    void deliver(List<NodeId> link) {
      Queue<byte[]> queue = links.get(link);
      while (!queue.isEmpty() && random.nextInt(8) > 0) {
        PubSubMessage message = PubSubCodec.decode(ByteBuffer.wrap(queue.remove()));
        boolean cut = step < isolatedUntilStep && link.contains(IDS.getFirst());
        if (!cut && !strikes(Faults.LOSS, 10)) {
          hosts.get(link.getLast()).core.receive(link.getFirst(), message, now());
        }
      }
    }

    private final class Host {
      final int process = ++processes;
      final List<NodeId> others;
      final PubSub core;
      final Queue<Long> unansweredSince = new ArrayDeque<>();
      Client client;
      boolean maySubscribe;
      int published;

      Host(NodeId id) {
        others = IDS.stream().filter(other -> !other.equals(id)).toList();
        core =
            new PubSub(
                process,
                (to, message) ->
                    links
                        .computeIfAbsent(List.of(id, to), link -> new ArrayDeque<>())
                        .add(PubSubCodec.encode(message)),
                now(),
                shortTurns ? 2 : DeliveryQueue.TURN_UNITS);
        core.tick(others, now());
        core.query(
            NameFilter.listing(SubscriptionKind.CHANNEL, List.of()),
            counts -> maySubscribe = true,
            now());
      }

      void act() {
        if (client != null && client.closed) {
          closed++;
          core.subscriptions().remove(SubscriptionKind.CHANNEL, CHANNEL, client);
          client = null;
        }
        if (client == null && (maySubscribe || core.knowsPositions())) {
          client = new Client();
          hosts.values().forEach(host -> client.due.put(host.process, host.published));
          core.subscriptions().add(SubscriptionKind.CHANNEL, CHANNEL, client);
        }
        while (step < FAULTY_STEPS && random.nextInt(5) == 0) {
          publish();
        }
        if (now() % PubSub.TICK.toNanos() == 0) {
          core.tick(others, now());
        }
        core.flush(now());
        assertTrue(
            unansweredSince.isEmpty()
                || now() - unansweredSince.peek()
                    <= Broadcast.DEADLINE_NANOS + PubSub.TICK.toNanos() * (shortTurns ? 2 : 1),
            "a publisher waits too long");
      }

      void publish() {
        byte[] message = ByteBuffer.allocate(8).putInt(process).putInt(published++).array();
        boolean exact =
            faults == Faults.NONE && hosts.values().stream().allMatch(host -> host.client != null);
        unansweredSince.add(now());
        core.publish(
            new Publication(CHANNEL.bytes(), message, false),
            receivers -> {
              unansweredSince.remove();
              assertTrue(!exact || receivers == IDS.size(), "wrong count");
            },
            now());
      }
    }
  }
}
