package io.starling.antientropy.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.antientropy.copy.FakeLog;
import io.starling.antientropy.copy.Samples;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.SyncMessage.BulkOffer;
import io.starling.antientropy.sync.SyncMessage.BulkRequest;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Any interleaving of writes, frames and worker steps gives a copy that needs no repair. */
class BulkLawsTest {
  private static final int KEYS = 80;

  @Property(tries = 300)
  void aTransferUnderWritesEndsWithAnEqualCopyUnlessItIsFlushed(@ForAll long seed) {
    new Run(seed).check();
  }

  private static final class Run {
    private final Random random;
    private final SegmentCopy original =
        SegmentCopy.open(0, new HeapSegmentStore(), new FakeLog(), Version.ZERO);
    private final List<Deque<Runnable>> queues = new ArrayList<>();
    private final Deque<Runnable> appends = queue();
    private final List<SyncOutcome> outcomes = new ArrayList<>();
    private BulkSource source;
    private BulkTarget target;
    private long sequence;

    Run(long seed) {
      random = new Random(seed);
    }

    void check() {
      for (int i = random.nextInt(200); i > 0; i--) {
        write();
      }
      BulkOffer offer =
          new BulkOffer(
              1, new NodeId(0, 1), Samples.at(1, sequence), original.floor(), original.extent());
      SegmentStore store = new HeapSegmentStore();
      source =
          new BulkSource(
              channel(message -> target.received(message, 0), outcome -> {}),
              original,
              worker(),
              () -> random.nextInt(40, 900),
              random.nextLong(100_000_000));
      target = new BulkTarget(channel(this::toSource, outcomes::add), offer, worker(), 0);
      queue().add(() -> target.start(() -> store));
      interleave(random.nextInt(40));

      assertEquals(1, outcomes.size());
      if (!original.floor().equals(offer.floor())) {
        assertNull(target.result());
        return;
      }
      SegmentCopy copy = target.result().attach(0, store, new FakeLog());
      target.catchUp(copy);
      copy.finishPurge();
      assertEquals(original.root(), copy.root());
      assertEquals(original.root(), SegmentCopy.open(0, store, new FakeLog(), copy.floor()).root());
      assertEquals(original.keyCount(), copy.keyCount());
      assertEquals(original.expiringCount(), copy.expiringCount());
    }

    private void interleave(int writes) {
      while (!queues.stream().allMatch(Deque::isEmpty)) {
        Runnable next = queues.get(random.nextInt(queues.size())).poll();
        if (next != null) {
          next.run();
        } else if (writes-- > 0) {
          Write write = write();
          appends.add(() -> target.take(write, () -> {}));
        }
      }
    }

    private Write write() {
      Write write = Samples.write(random, Samples.at(1, ++sequence), KEYS);
      original.apply(write);
      original.finishPurge();
      return write;
    }

    private void toSource(SyncMessage message) {
      if (message instanceof BulkRequest) {
        source.start(0);
      } else {
        source.received(message, 0);
      }
    }

    private Deque<Runnable> queue() {
      queues.add(new ArrayDeque<>());
      return queues.getLast();
    }

    private CopyWorker worker() {
      Deque<Runnable> jobs = queue();
      return (work, then) -> {
        jobs.add(work);
        jobs.add(() -> then.accept(null));
      };
    }

    private SyncChannel channel(Consumer<SyncMessage> receiver, Consumer<SyncOutcome> finished) {
      Deque<Runnable> link = queue();
      return new SyncChannel(
          1,
          SyncSettings.DEFAULT,
          new SyncOutput() {
            @Override
            public void send(SyncMessage message) {
              link.add(() -> receiver.accept(message));
            }

            @Override
            public void finished(SyncOutcome outcome) {
              finished.accept(outcome);
            }
          });
    }
  }
}
