package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BulkTest {
  private static final long SECOND = 1_000_000_000;

  private final MemoryStore store = new MemoryStore(0);
  private final StoreClient client = store.client();
  private final HistoryCheckQueue checkQueue = new HistoryCheckQueue(Promise.LASTING, /* run= */ 1);
  private final Bulk bulk = checkQueue.bulk();
  private final List<String> keys = new ArrayList<>();
  private long now = System.nanoTime();

  @Test
  void isReadAgainAndDeleted() {
    write(20);
    assertEquals(20, store.size());
    assertTrue(bulk.bytes() > 20 * 60_000, () -> bulk.bytes() + " B");
    assertEquals(0, checkQueue.closeAll(client, 1));
    assertTrue(checkQueue.findings().isClean(), () -> checkQueue.findings().toString());
    assertEquals(0, store.size());
  }

  @Test
  void missesAWriteThoughManyCameLater() {
    write(20);
    Answer _ = client.call(new Call.Delete(keys.get(7)));
    assertEquals(0, checkQueue.closeAll(client, 1));
    assertEquals(1, checkQueue.findings().lostWrites());
  }

  @Test
  void noticesThatAValueIsNotWhole() {
    write(2);
    Answer _ = client.call(new Call.Write(keys.getFirst(), keys.getFirst().repeat(9)));
    assertEquals(0, checkQueue.closeAll(client, 1));
    assertEquals(1, checkQueue.findings().contradictions());
  }

  @Test
  void forgivesWhatWasNotPromisedToLast() {
    long since = System.nanoTime();
    write(2);
    Answer _ = client.call(new Call.Delete(keys.getLast()));
    checkQueue.forgive(new Lapse(since, System.nanoTime()));
    assertEquals(0, checkQueue.closeAll(client, 1));
    assertTrue(checkQueue.findings().isClean(), () -> checkQueue.findings().toString());
  }

  @Test
  void staysAsLargeAsItIsHoweverMuchIsWritten() {
    write(1_100);
    assertEquals(1_024, store.size());
    assertTrue(checkQueue.findings().isClean(), () -> checkQueue.findings().toString());
  }

  private void write(int count) {
    bulk.grow(true);
    for (int i = 0; i < count; i++) {
      now += SECOND;
      Call call = bulk.next("tag", now).orElseThrow();
      keys.addAll(call.keys());
      long invokedAt = System.nanoTime();
      Answer answer = client.call(call);
      bulk.add(new Operation(1, invokedAt, System.nanoTime(), call, answer.outcome()));
      checkQueue.closeServed(client);
    }
  }
}
