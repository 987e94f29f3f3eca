package io.starling.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SegmentTasksTest {
  private static final List<Integer> SEGMENTS = IntStream.range(0, 500).boxed().toList();

  @Test
  void eachSegmentIsDoneOnceWithAnyNumberOfHelpers() {
    for (int helpers : List.of(0, 1, 7)) {
      Queue<Integer> done = new ConcurrentLinkedQueue<>();
      SegmentTasks.start("test", helpers, SEGMENTS, done::add).finish();
      assertEquals(SEGMENTS, done.stream().sorted().toList());
      done.clear();
      SegmentTasks.start("test", helpers, SEGMENTS, done::add).await();
      assertEquals(SEGMENTS, done.stream().sorted().toList());
    }
  }

  @Test
  void noTaskBeginsAfterAFailure() {
    List<Integer> begun = new ArrayList<>();
    SegmentTasks tasks =
        SegmentTasks.start(
            "test",
            0,
            SEGMENTS,
            segment -> {
              begun.add(segment);
              throw new StoreFullException("no room");
            });
    assertThrows(StoreFullException.class, tasks::finish);
    assertEquals(List.of(0), begun);
  }

  @Test
  void theCallerWaitsForAHelperAndGetsItsFailure() {
    CompletableFuture<Boolean> helperBegan =
        new CompletableFuture<Boolean>().orTimeout(30, TimeUnit.SECONDS);
    CompletableFuture<Boolean> callerBegan =
        new CompletableFuture<Boolean>().orTimeout(30, TimeUnit.SECONDS);
    InternalError fault = new InternalError("page fault");
    SegmentTasks tasks =
        SegmentTasks.start(
            "test",
            1,
            List.of(0, 1),
            segment -> {
              if (segment == 0) {
                helperBegan.complete(true);
                callerBegan.join();
                throw fault;
              }
              callerBegan.complete(true);
            });
    helperBegan.join();
    assertSame(fault, assertThrows(InternalError.class, tasks::finish));
  }
}
