package io.starling.chaos.scenario.endurance;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.scenario.endurance.EnduranceReport.Sample;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * Loads the first two of three nodes and samples them, while the third restarts again and again.
 */
final class EnduranceRun {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final int CLIENTS_PER_NODE = 8;
  private static final double MEBIBYTE = 1 << 20;

  private final ClusterUnderTest cluster;
  private final PrintWriter progress;
  private final List<Watched> watched;

  /** Clients hold its read lock, so that a sample can stop them. */
  private final ReentrantReadWriteLock load = new ReentrantReadWriteLock(/* fair= */ true);

  private final List<Sample> samples = new ArrayList<>();
  private final Map<String, Long> errors = new TreeMap<>();
  private volatile boolean finished;
  private long tasks;

  private static final class Watched {
    final ServerProcess node;
    final LatencyRecorder latencies = new LatencyRecorder();
    long journalPeak;

    Watched(ServerProcess node) {
      this.node = node;
    }
  }

  EnduranceRun(ClusterUnderTest cluster, PrintWriter progress) {
    this.cluster = cluster;
    this.progress = progress;
    this.watched = cluster.processes().subList(0, 2).stream().map(Watched::new).toList();
  }

  /** A restart comes in the middle of each period, so that all quarters have equally many. */
  EnduranceReport run(int minutes, int restartMinutes) throws IOException, InterruptedException {
    MixedClient.prepare(cluster.addresses(ClientPort.ANY_KEY).getFirst());
    List<Thread> clients = startClients();
    long start = System.nanoTime();
    try {
      for (int minute = 1; minute <= minutes; minute++) {
        if (minute % restartMinutes == (restartMinutes + 1) / 2 % restartMinutes) {
          restart(cluster.processes().getLast());
        }
        watchJournalsUntil(start + Duration.ofMinutes(minute).toNanos());
        sample(minute);
      }
      cluster.awaitReady(TIMEOUT);
    } finally {
      finished = true;
      for (Thread client : clients) {
        boolean _ = client.join(TIMEOUT);
      }
    }
    return EnduranceReport.of(minutes, tasks, errors, samples);
  }

  private List<Thread> startClients() {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < CLIENTS_PER_NODE * watched.size(); i++) {
      Watched at = watched.get(i % watched.size());
      MixedClient client =
          new MixedClient(
              i, at.node.server().address(ClientPort.ANY_KEY), at.latencies, load.readLock());
      Runnable work =
          () -> {
            while (!finished) {
              client.useOneConnection();
            }
          };
      threads.add(Thread.ofPlatform().daemon().start(work));
    }
    return threads;
  }

  private void restart(ServerProcess node) throws IOException, InterruptedException {
    cluster.awaitReady(TIMEOUT);
    progress.println("Restarting " + node.server().name());
    cluster.leave(node, TIMEOUT);
    cluster.launch(node);
  }

  private void watchJournalsUntil(long endNanos) throws InterruptedException {
    do {
      for (Watched each : watched) {
        File journal = each.node.server().data().resolve("journal").toFile();
        each.journalPeak =
            Math.max(each.journalPeak, filesIn(journal).mapToLong(File::length).sum());
      }
      Thread.sleep(Duration.ofSeconds(1));
    } while (System.nanoTime() - endNanos < 0);
  }

  /** Unlike {@code Files.walk}, this passes over files that are deleted meanwhile. */
  private static Stream<File> filesIn(File directory) {
    File[] entries = directory.listFiles();
    return entries == null
        ? Stream.empty()
        : Stream.of(entries).flatMap(it -> it.isDirectory() ? filesIn(it) : Stream.of(it));
  }

  /** The clients pause, or new garbage would count as heap. */
  private void sample(int minute) throws IOException {
    load.writeLock().lock();
    try {
      for (Watched each : watched) {
        Sample sample = new Sample(minute, each.node.server().name(), measure(each));
        samples.add(sample);
        progress.println(sample.text());
      }
    } finally {
      load.writeLock().unlock();
    }
  }

  private Map<Figure, Double> measure(Watched each) throws IOException {
    Latencies seen = each.latencies.endInterval();
    tasks += seen.count();
    seen.errors().forEach((error, count) -> errors.merge(error.code(), count, Long::sum));
    each.node.tellJvm("GC.run");
    double heap = Operator.requireMetric(each.node, "starling_heap_used_bytes");
    double committed = Operator.requireMetric(each.node, "starling_heap_committed_bytes");
    ProcessUsage usage = each.node.usage();
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    figures.put(Figure.HEAP, heap / MEBIBYTE);
    figures.put(Figure.NATIVE, (usage.ownBytes() - committed) / MEBIBYTE);
    figures.put(Figure.THREADS, (double) usage.threads());
    figures.put(Figure.DESCRIPTORS, (double) usage.files());
    figures.put(Figure.FILES, (double) filesIn(each.node.server().data().toFile()).count());
    figures.put(Figure.JOURNAL, each.journalPeak / MEBIBYTE);
    figures.put(Figure.P99, seen.millis(99));
    each.journalPeak = 0;
    return figures;
  }
}
