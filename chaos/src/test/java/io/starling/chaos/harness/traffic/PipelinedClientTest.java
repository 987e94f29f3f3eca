package io.starling.chaos.harness.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PipelinedClientTest {
  private static final int KEYS = 200;
  private static final String FIRST_KEY = "key:000000000000";

  private final FakeNode seed = new FakeNode();
  private final FakeNode other = new FakeNode();

  /** The values are large enough for a reply to span two reads. */
  private final PipelinedClient client =
      new PipelinedClient(seed.address(), new VersionedKeys(IntStream.range(0, KEYS), 3_000));

  PipelinedClientTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    client.close();
    seed.close();
    other.close();
  }

  private List<String> writeFirstKey(int times) throws IOException {
    List<String> outcomes = new ArrayList<>();
    IntStream.range(0, times).forEach(i -> client.submit(new Request(0, true, System.nanoTime())));
    while (client.pending() > 0) {
      client.poll(5, (request, now, failure) -> outcomes.add(failure == null ? "OK" : failure));
    }
    return outcomes;
  }

  @Test
  void staysWithTheNodeThatMovedNames() throws IOException {
    seed.replies = command -> "-MOVED 1 " + other.address() + "\r\n";
    ClosedLoop.fill(client);
    seed.replies = seed::evaluate;
    assertEquals(0, ClosedLoop.countLost(client));
    assertEquals(KEYS, other.values.size());
  }

  @Test
  void failsRequestsForAnAbandonedNodeUntilAnotherServesThem() throws IOException {
    seed.replies = command -> "-MOVED 1 " + other.address() + "\r\n";
    assertEquals(List.of("OK"), writeFirstKey(1));

    client.abandon(other.address());
    assertEquals(List.of(PipelinedClient.NODE_DOWN), writeFirstKey(1));
    assertEquals(List.of(PipelinedClient.NODE_DOWN), writeFirstKey(1));

    seed.replies = seed::evaluate;
    assertEquals(List.of("OK"), writeFirstKey(1));
  }

  @Test
  void severalSeedsShareTheKeys() throws IOException {
    try (PipelinedClient plain =
        new PipelinedClient(List.of(seed.address(), other.address()), client.keys())) {
      ClosedLoop.fill(plain);
    }

    assertEquals(KEYS, seed.values.size() + other.values.size());
    assertEquals(KEYS / 2.0, other.values.size(), KEYS / 5.0);
  }

  @Test
  void followsAskOnlyOnce() throws IOException {
    seed.replies = command -> "-ASK 1 " + other.address() + "\r\n";
    ClosedLoop.fill(client);
    assertEquals(0, ClosedLoop.countLost(client));
    seed.replies = seed::evaluate;
    assertEquals(KEYS, ClosedLoop.countLost(client));
  }

  @Test
  void aLaterWriteDoesNotHideALostOne() throws IOException {
    ClosedLoop.fill(client);
    Map<String, String> before = Map.copyOf(seed.values);
    assertEquals(List.of("OK", "OK", "OK"), writeFirstKey(3));
    assertEquals(0, ClosedLoop.countLost(client));
    seed.values.putAll(before);
    assertEquals(List.of("OK"), writeFirstKey(1));
    assertEquals(1, ClosedLoop.countLost(client));
  }

  @Test
  void aWriteWithAnUnknownOutcomeMayTakeEffectLate() throws IOException {
    ClosedLoop.fill(client);
    CompletableFuture<String> delayed = new CompletableFuture<>();
    seed.replies =
        command -> delayed.complete(command.get(2)) ? "-UNKNOWN late\r\n" : seed.evaluate(command);
    assertEquals(List.of("UNKNOWN", "OK"), writeFirstKey(2));
    seed.replies = seed::evaluate;
    seed.values.put(FIRST_KEY, delayed.join());
    assertEquals(0, ClosedLoop.countLost(client));
  }

  @Test
  void aWriteWaitsForAnotherOnlyIfItsSlotHasNoFreeKey() {
    int slot = VersionedKeys.slotOfNumber(0);
    IntStream sameSlot =
        IntStream.iterate(0, next -> next + 1)
            .filter(number -> VersionedKeys.slotOfNumber(number) == slot)
            .limit(3);
    VersionedKeys keys = new VersionedKeys(IntStream.concat(sameSlot, IntStream.of(1)), 8);

    List<Request> writes = Stream.generate(() -> new Request(1, true, 0)).limit(3).toList();
    for (Request write : writes) {
      assertTrue(keys.findFreeKey(write));
      keys.sending(write);
    }
    assertEquals(1, writes.getFirst().key);
    assertEquals(List.of(0, 1, 2), writes.stream().map(write -> write.key).sorted().toList());

    Request fourth = new Request(0, true, 0);
    assertFalse(keys.findFreeKey(fourth));
    keys.answered(writes.getFirst(), VersionedKeys.ABSENT);
    assertTrue(keys.findFreeKey(fourth));
    assertEquals(1, fourth.key);
  }

  @Test
  void anOpenLoopCountsWhatAStalledNodeKeepsItFromSending() throws Exception {
    CompletableFuture<Void> stall = new CompletableFuture<>();
    seed.replies = command -> stall.thenApply(over -> seed.evaluate(command)).join();
    LoadScore score = new LoadScore();
    try (OpenLoop load = OpenLoop.start(client, Traffic.even(6_000, 0, KEYS))) {
      load.schedule(1, Traffic.even(0, 0, KEYS));
      load.sleepUntil(2);
      stall.complete(null);
      SecondReport second = score.add(0, load.result(0), List.of());
      assertEquals(6_000, second.answered() + second.failed());
      assertTrue(second.failed() > 0 && second.slow(), second::text);
      assertEquals(Map.of(PipelinedClient.NOT_SENT, second.failed()), score.failures());
    }
  }
}
