package io.starling.antientropy.copy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

final class CountedStoreTest {
  private static final Key KEY = Key.of("k");

  private final SegmentStore store = new HeapSegmentStore();

  @Test
  void aDamagedStoreIsLeftForItsLoopToCount() {
    store.put(KEY, Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[1]));
    assertTrue(CountedStore.of(store).isPresent());
    assertTrue(CountedStore.of(withScan(() -> {})).isEmpty(), "the scan passed over an entry");
    assertTrue(
        CountedStore.of(
                withScan(() -> {
                  throw new DamagedEntryException(KEY);
                }))
            .isEmpty());
  }

  private SegmentStore withScan(Runnable scan) {
    return (SegmentStore)
        Proxy.newProxyInstance(
            SegmentStore.class.getClassLoader(),
            new Class<?>[] {SegmentStore.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("scan")) {
                return method.invoke(store, arguments);
              }
              scan.run();
              return null;
            });
  }
}
