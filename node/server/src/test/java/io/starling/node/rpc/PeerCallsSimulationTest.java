package io.starling.node.rpc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.rpc.CallMessage.Request;
import io.starling.node.rpc.CallResult.Status;
import io.starling.node.rpc.PeerCalls.Endpoint;
import io.starling.node.wire.CallCodec;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Three nodes call each other while messages are lost, duplicated and delayed, and nodes restart.
 */
class PeerCallsSimulationTest {
  private static final int NODES = 3;
  private static final long MILLI = 1_000_000;

  @Test
  void callsCompleteOnceWithTheirOwnResultAndRunAtMostOnce() {
    EnumSet<Status> seen = EnumSet.noneOf(Status.class);
    for (int seed = 0; seed < 300; seed++) {
      Run run = new Run(seed);
      assertDoesNotThrow(run::play, "seed " + seed)
          .values()
          .forEach(result -> seen.add(result.status()));
    }
    assertEquals(EnumSet.allOf(Status.class), seen);
  }

  @Test
  void aSeedReplays() {
    assertEquals(new Run(7).play(), new Run(7).play());
  }

  private record Scheduled(long atMillis, long ticket, Runnable action) {}

  private static final class Run {
    private final SplittableRandom random;
    private final PriorityQueue<Scheduled> queue =
        new PriorityQueue<>(
            Comparator.comparingLong(Scheduled::atMillis).thenComparingLong(Scheduled::ticket));
    private final List<Incarnation> nodes = new ArrayList<>();
    private final TreeSet<Integer> performed = new TreeSet<>();
    private final TreeMap<Integer, CallResult> results = new TreeMap<>();
    private double faultRate;
    private int delayMillisMax;
    private long nowMillis;
    private long tickets;
    private int calls;

    Run(long seed) {
      random = new SplittableRandom(seed);
      faultRate = random.nextDouble(0.3);
      delayMillisMax = 1 << random.nextInt(4, 14);
    }

    Map<Integer, CallResult> play() {
      for (int node = 0; node < NODES; node++) {
        nodes.add(new Incarnation(node));
      }
      for (int i = 0; i < 200; i++) {
        after(random.nextInt(30_000), this::call);
      }
      for (int restarts = random.nextInt(30); restarts > 0; restarts--) {
        int node = random.nextInt(NODES);
        after(random.nextInt(30_000), () -> nodes.set(node, new Incarnation(node)));
      }
      drain();
      results.forEach((call, result) ->
          assertFalse(result.status() == Status.NOT_SENT && performed.contains(call)));
      faultRate = 0;
      delayMillisMax = 10;
      for (int i = 0; i < 20; i++) {
        call();
        drain();
        assertTrue(results.lastEntry().getValue().isDone(), "a call failed without faults");
      }
      return results;
    }

    private void drain() {
      while (!queue.isEmpty()) {
        Scheduled next = queue.remove();
        nowMillis = next.atMillis();
        next.action().run();
      }
    }

    private void after(long millis, Runnable action) {
      queue.add(new Scheduled(nowMillis + millis, tickets++, action));
    }

    private boolean fault() {
      return random.nextDouble() < faultRate;
    }

    private void call() {
      int call = ++calls;
      Incarnation caller = nodes.get(random.nextInt(NODES));
      Endpoint target = nodes.get(random.nextInt(NODES)).endpoint;
      PeerAction action =
          List.of(PeerAction.values()).get(random.nextInt(PeerAction.values().length));
      caller.core.call(
          target,
          action,
          Map.of("call", "" + call),
          nowMillis * MILLI,
          result -> {
            assertNull(results.put(call, result), "completed twice");
            if (result.isDone() || result.status() == Status.REFUSED) {
              assertEquals(
                  call + " " + action + " " + target + " " + result.isDone(), result.text());
            }
          });
      caller.later(
          action.timeout().toMillis(),
          () -> {
            caller.core.expire(nowMillis * MILLI);
            assertTrue(results.containsKey(call), "pending after its timeout");
          });
    }

    private final class Incarnation implements PeerCalls.Output {
      final Endpoint endpoint;
      final PeerCalls core;
      final TreeMap<Long, Integer> lastByCaller = new TreeMap<>();

      Incarnation(int node) {
        endpoint = new Endpoint(new NodeId(1, node), random.nextLong());
        core = new PeerCalls(endpoint.incarnation(), this);
      }

      void later(long millis, Runnable action) {
        after(
            millis,
            () -> {
              if (nodes.contains(this)) {
                action.run();
              }
            });
      }

      @Override
      public boolean send(NodeId to, CallMessage message) {
        if (fault()) {
          return random.nextBoolean();
        }
        byte[] bytes = CallCodec.encode(message);
        for (int copies = fault() ? 3 : 1; copies > 0; copies--) {
          after(
              random.nextInt(delayMillisMax),
              () ->
                  nodes.get((int) to.low()).core.receive(endpoint.node(), CallCodec.decode(bytes)));
        }
        return true;
      }

      @Override
      public void perform(NodeId caller, PeerAction action, Request request) {
        int call = Integer.parseInt(request.parameters().getOrDefault("call", ""));
        assertTrue(performed.add(call), "performed twice");
        Integer previous = lastByCaller.put(request.callerIncarnation(), call);
        assertTrue(previous == null || previous < call, "performed out of order");
        boolean done = !fault();
        later(
            random.nextInt(delayMillisMax),
            () ->
                core.respond(
                    caller, request, done, call + " " + action + " " + endpoint + " " + done));
      }
    }
  }
}
