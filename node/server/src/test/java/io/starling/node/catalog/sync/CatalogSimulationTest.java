package io.starling.node.catalog.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.wire.CatalogCodec;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas under loss, reordering, partitions, clock skew, full disks and restarts. */
class CatalogSimulationTest {
  @Test
  void replicasConvergeAndKeepWhatWasAcknowledged() {
    Set<String> outcomes = new TreeSet<>();
    for (long seed = 0; seed < Long.getLong("starling.catalog.seeds", 150); seed++) {
      outcomes.addAll(assertDoesNotThrow(new Run(seed)::play, "seed " + seed));
    }
    assertEquals(Set.of("OK", "UNKNOWN", "NOREPLICAS", "DISKFULL"), outcomes);
  }

  @Test
  void aSeedRepeats() {
    assertEquals(new Run(7).play(), new Run(7).play());
  }

  @ParameterizedTest
  @CsvSource({"0,OK", "3,NOREPLICAS"})
  void aFounderThatExpectsOthersAcknowledgesNothingAlone(int foundingCopies, String outcome) {
    Run run = new Run(1);
    run.foundingCopies = foundingCopies;
    Run.Host founder = run.new Host(new NodeId(0, 0));
    run.hosts.add(founder);
    founder.disk = CatalogState.EMPTY;
    founder.restart();
    founder.tick();

    founder.update(new CatalogChange.Put(Section.USERS, "early", new byte[1]), () -> {});
    run.runFor(CatalogReplica.DEADLINE_MILLIS);
    assertEquals(List.of(outcome), run.outcomes);
  }

  private record Event(long atMillis, long ticket, Runnable action) {}

  private static final class Run {
    private static final int FAULTS_UNTIL_MILLIS = 15_000;
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(
            Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::ticket));
    private final List<Host> hosts = new ArrayList<>();
    private final List<String> outcomes = new ArrayList<>();

    /** The model: every write that reached a disk, none ever dropped. */
    private final TreeMap<WriteStamp, CatalogEntry> history = new TreeMap<>();

    private final Random random;
    private VersionVector acknowledged = VersionVector.EMPTY;
    private double loss;
    private int foundingCopies;
    private long now;
    private long tickets;

    Run(long seed) {
      random = new Random(seed);
      loss = random.nextInt(3) * 0.2;
    }

    List<String> play() {
      for (int i = 2 + random.nextInt(4); i > 0; i--) {
        hosts.add(new Host(new NodeId(0, hosts.size())));
      }
      hosts.getFirst().disk = CatalogState.EMPTY;
      hosts.forEach(Host::restart);
      hosts.forEach(Host::tick);
      for (int i = 0; i < 80; i++) {
        after(random.nextInt(FAULTS_UNTIL_MILLIS), this::act);
      }
      runFor(FAULTS_UNTIL_MILLIS);
      loss = 0;
      hosts.forEach(host -> {
        host.side = 0;
        host.full = false;
      });
      runFor(1_000);
      hosts.forEach(host -> assertEquals(expected(stamp -> true), show(host.replica.content())));
      runFor(CatalogReplica.DEADLINE_MILLIS);
      hosts.forEach(host -> assertEquals(0, host.unanswered));
      hosts
          .getLast()
          .update(
              new CatalogChange.Put(Section.USERS, "last", new byte[1]),
              () ->
                  hosts.forEach(host ->
                      assertNotNull(
                          host.disk.content(CatalogSnapshot.EMPTY).get(Section.USERS, "last"))));
      // An older summary may overtake the acknowledgement, which the next tick asks for again.
      runFor(3 * CatalogReplica.TICK_MILLIS);
      assertEquals(0, hosts.getLast().unanswered);
      assertEquals("OK", outcomes.getLast());
      return outcomes;
    }

    private void act() {
      Host host = hosts.get(random.nextInt(hosts.size()));
      String name = "n" + random.nextInt(5);
      switch (random.nextInt(12)) {
        case 0 -> host.restart();
        case 1, 2 -> host.side = random.nextInt(2);
        case 3 -> host.skewMillis = random.nextInt(3_600_000);
        case 4 -> host.full = random.nextInt(3) == 0;
        case 5 -> host.update(new CatalogChange.Clear(Section.USERS), () -> {});
        case 6, 7 -> host.update(new CatalogChange.Delete(Section.USERS, name), () -> {});
        default ->
            host.update(
                new CatalogChange.Put(Section.USERS, name, ("v" + now).getBytes(UTF_8)), () -> {});
      }
    }

    private void after(long millis, Runnable action) {
      events.add(new Event(now + millis, tickets++, action));
    }

    private void runFor(long millis) {
      long end = now + millis;
      while (events.element().atMillis() <= end) {
        now = events.element().atMillis();
        events.remove().action().run();
      }
      now = end;
    }

    private Map<String, String> expected(Predicate<WriteStamp> seen) {
      return show(
          CatalogSnapshot.EMPTY.with(
              history.values().stream()
                  .filter(entry -> seen.test(entry.stamp()))
                  .map(CatalogEntry::asChange)
                  .toList()));
    }

    private static Map<String, String> show(CatalogSnapshot content) {
      Map<String, String> shown = new TreeMap<>();
      content
          .section(Section.USERS)
          .forEach((name, value) -> shown.put(name, new String(value, UTF_8)));
      return shown;
    }

    private final class Host implements CatalogHost {
      final NodeId id;
      CatalogReplica replica;
      CatalogState disk;
      int side;
      int unanswered;
      long skewMillis;
      boolean full;

      Host(NodeId id) {
        this.id = id;
      }

      void restart() {
        replica = new CatalogReplica(id, id.low(), disk, this);
        unanswered = 0;
      }

      void tick() {
        replica.tick(now);
        after(CatalogReplica.TICK_MILLIS, this::tick);
      }

      void update(CatalogChange change, Runnable onAcknowledged) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        unanswered++;
        VersionVector earlier = acknowledged;
        AtomicReference<VersionVector> written = new AtomicReference<>();
        Function<CatalogSnapshot, List<CatalogChange>> edit =
            content -> {
              // Runs right after this step, before any other event.
              events.add(new Event(now, -1, () -> written.set(stored())));
              return List.of(change);
            };
        replica.update(
            List.of(new CatalogReplica.Update(edit, reply::complete)), now + skewMillis, now);
        reply
            .thenAccept(
                outcome -> after(0, () -> check(outcome, earlier, written.get(), onAcknowledged)))
            .thenRun(() -> unanswered--);
      }

      private void check(
          Reply outcome, VersionVector earlier, VersionVector written, Runnable onAcknowledged) {
        outcomes.add(outcome instanceof Reply.Failure failure ? failure.code().name() : "OK");
        if (outcome.equals(Reply.OK)) {
          assertTrue(
              2 * hosts.stream().filter(host -> host.stored().coversAll(written)).count()
                  > hosts.size(),
              "acknowledged without a majority");
          assertTrue(
              written.coversAll(earlier), "edited a copy that lacked an acknowledged change");
          acknowledged = acknowledged.with(written.stamps());
          onAcknowledged.run();
        }
      }

      private VersionVector stored() {
        return disk == null ? VersionVector.EMPTY : disk.seen();
      }

      @Override
      public List<NodeId> connected() {
        return hosts.stream()
            .filter(host -> !host.id.equals(id) && host.side == side)
            .map(host -> host.id)
            .toList();
      }

      @Override
      public int foundingCopies() {
        return foundingCopies;
      }

      @Override
      public Set<NodeId> holders() {
        return new TreeSet<>(hosts.stream().map(host -> host.id).toList());
      }

      @Override
      public void send(NodeId to, CatalogMessage message) {
        Host target = hosts.get((int) to.low());
        if (target.side == side && random.nextDouble() >= loss) {
          byte[] bytes = CatalogCodec.encode(message);
          after(
              1 + random.nextInt(40),
              () -> target.replica.receive(id, CatalogCodec.decode(bytes), now));
        }
      }

      @Override
      public Reply store(CatalogState state) {
        if (full) {
          return Reply.failure(ErrorCode.DISKFULL, "full");
        }
        state.entries().forEach(entry -> history.putIfAbsent(entry.stamp(), entry));
        assertTrue(state.seen().coversAll(stored()), "a stored write was forgotten");
        assertEquals(expected(state.seen()::covers), show(state.content(CatalogSnapshot.EMPTY)));
        disk = state;
        return Reply.OK;
      }

      @Override
      public void publish(CatalogSnapshot content) {
        content
            .section(Section.USERS)
            .values()
            .forEach(value ->
                assertTrue(
                    history.values().stream()
                        .anyMatch(entry -> Arrays.equals(entry.value(), value)),
                    "visible before it was stored"));
      }
    }
  }
}
