package io.starling.chaos.harness.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.harness.entries.RegisterLoad.Traffic;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.StoreClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class RegisterLoadTest {
  private final Registers registers = new Registers(new Entries(40, 60, 4, 900));
  private final LatencyRecorder small = new LatencyRecorder();
  private final LatencyRecorder large = new LatencyRecorder();
  private final ConcurrentHashMap<String, String> store = new ConcurrentHashMap<>();
  private final AtomicInteger writes = new AtomicInteger();

  /** Of so many writes one is acknowledged and not kept; 0: none. */
  private int lossEvery;

  /** Keys that have lost a write. They keep no later one, which could hide the loss. */
  private final Set<String> frozen = ConcurrentHashMap.newKeySet();

  private final class Client implements StoreClient {
    @Override
    public Answer call(Call call) {
      return switch (call) {
        case Call.Read read ->
            new Answer(new Outcome.Returned(store.get(read.key())), /* errorCode= */ null);
        case Call.Write write -> {
          if (lossEvery != 0 && writes.incrementAndGet() % lossEvery == 0) {
            frozen.add(write.key());
          }
          if (!frozen.contains(write.key())) {
            store.put(write.key(), write.value());
          }
          yield new Answer(Outcome.APPLIED, /* errorCode= */ null);
        }
        case Call.BatchWrite batch -> {
          store.putAll(batch.values());
          yield new Answer(Outcome.APPLIED, /* errorCode= */ null);
        }
        default -> throw new IllegalArgumentException(call.toString());
      };
    }

    @Override
    public void close() {}
  }

  private static void awaitRequests(LatencyRecorder recorder, int count) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    for (long done = 0; done < count; done += recorder.endInterval().count()) {
      assertTrue(System.nanoTime() - deadline < 0, "the load stalled");
      LockSupport.parkNanos(5_000_000);
    }
  }

  private void run() throws Exception {
    List<StoreClient> clients = List.of(new Client(), new Client(), new Client());
    new Filling(registers, clients).write();
    RegisterLoad load = new RegisterLoad(registers);
    load.startMixed(clients, new Traffic(0, 40, () -> 3_000, small));
    load.startMixed(clients.subList(0, 2), new Traffic(40, 4, () -> 300, large));
    awaitRequests(small, 500);
    load.stop();
    assertEquals(0, new Filling(registers, clients).read());
  }

  @Test
  void findsNothingWrongWithAStoreThatKeepsItsWord() throws Exception {
    run();
    assertEquals(List.of(), registers.examples());
    assertEquals(44, store.size());
    assertTrue(large.endInterval().count() > 0);
  }

  @Test
  void acceptsMoreClientsThanEntries() throws Exception {
    RegisterLoad load = new RegisterLoad(registers);
    load.startMixed(
        List.of(new Client(), new Client(), new Client()), new Traffic(0, 1, () -> 3_000, small));
    awaitRequests(small, 100);
    load.stop();
    assertEquals(Set.of("entry:0"), store.keySet());
    assertEquals(List.of(), registers.examples());
  }

  @Test
  void countsEachLostWriteAmongEntriesThatAreWrittenInTurn() throws Exception {
    lossEvery = 10;
    Registers many = new Registers(new Entries(1_000_000, 60, 0, 60));
    RegisterLoad load = new RegisterLoad(many);
    load.startWrites(new Client(), new Traffic(0, 1_000_000, () -> 3_000, small));
    awaitRequests(small, 100);
    load.stop();
    assertEquals(writes.get() / 10, new Filling(many, List.of(new Client())).countLost());
  }

  @Test
  void readsFindAMissingEntryOnlyWithinTheirRange() throws Exception {
    List<StoreClient> clients = List.of(new Client(), new Client());
    new Filling(registers, clients).write();
    store.remove("entry:39");
    store.remove("large:3");
    RegisterLoad load = new RegisterLoad(registers);
    load.startReads(clients, new Traffic(40, 4, () -> 3_000, large));
    awaitRequests(large, 20);
    load.stop();
    assertEquals(
        Set.of("large:3 returned nothing; expected a version from 1 to 1"),
        Set.copyOf(registers.examples()));
  }

  @Test
  void findsLostWritesUnderMixedLoad() throws Exception {
    lossEvery = 50;
    run();
    assertTrue(registers.wrongAnswers() > 0);
  }
}
