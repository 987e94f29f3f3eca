package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReportCacheTest {
  private long nowNanos;
  private int builds;
  private final ReportCache cache =
      new ReportCache(Duration.ofSeconds(1), Duration.ZERO, () -> nowNanos);
  private final CompletableFuture<Snapshot> result = new CompletableFuture<>();

  private Outcome read(int key) {
    return cache.read(
        key,
        () -> {
          builds++;
          return result;
        });
  }

  @Test
  void buildsOncePerLifetimeAndReportsTheAge() {
    result.complete(Snapshot.of(7, List.of()));
    read(0);
    nowNanos = 999_000_000;
    assertTrue(read(0).text().endsWith("\"ageMillis\":999,\"missing\":[],\"data\":7}"));
    assertEquals(1, builds);
    nowNanos = 1_000_000_000;
    read(0);
    assertEquals(2, builds);
  }

  @Test
  void startsNoSecondBuildUntilASlowOneEnds() {
    read(0);
    nowNanos = 5_000_000_000L;
    assertInstanceOf(Refused.class, read(0));
    assertEquals(1, builds);
    result.completeExceptionally(new IllegalStateException());
    read(0);
    assertEquals(2, builds);
  }

  @Test
  void dropsTheReportThatWasReadLongestAgo() {
    for (int key = 0; key <= ReportCache.REPORTS_MAX; key++) {
      read(key);
    }
    builds = 0;
    read(1);
    assertEquals(0, builds);
    read(0);
    assertEquals(1, builds);
  }

  @Test
  void servesThePreviousReportWithItsAgeWhileTheNextIsSlow() {
    assertInstanceOf(Refused.class, read(0));
    nowNanos = 4_000_000_000L;
    result.complete(Snapshot.of(7, List.of()));
    String answer = cache.read(0, CompletableFuture::new).text();
    assertTrue(answer.endsWith("\"ageMillis\":4000,\"missing\":[],\"data\":7}"), answer);
  }
}
