package io.starling.chaos.scenario.filling;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Filling;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.ClientPool;
import io.starling.chaos.harness.workload.Connecting;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Fills all nodes of one cluster equally, and then grows six segments that share the first node.
 */
final class FillRun {

  static final int SEGMENTS = 32;
  static final long LIMIT_BYTES = 20L << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The approximate size of an entry, with its key and overhead. */
  private static final int ENTRY_BYTES = 8_192;

  /** Each segment has about as many entries as would fill a node. Most are never written. */
  private static final Entries ENTRIES =
      new Entries(
          (int) (SEGMENTS * LIMIT_BYTES / ENTRY_BYTES), ENTRY_BYTES - 80, 0, Entries.SIZE_MIN);

  private static final double PRELOAD = 0.5;
  private static final int GROWING = 6;

  /**
   * The load lasts this many times as long as the first node would. The cluster lasts twice as
   * long.
   */
  private static final double DURATION = 1.4;

  private final ClusterUnderTest cluster;
  private final Operator operator;
  private final Consumer<String> progress;
  private final Registers registers = new Registers(ENTRIES);

  /** For each segment, the entries that have not been written yet. */
  private final List<PrimitiveIterator.OfInt> unwritten =
      IntStream.range(0, SEGMENTS).mapToObj(FillRun::entriesOf).toList();

  FillRun(Arena arena, Consumer<String> progress) {
    this.cluster = arena.cluster();
    this.operator = arena.operator();
    this.progress = progress;
  }

  private static PrimitiveIterator.OfInt entriesOf(int segment) {
    SegmentKeys keys = new SegmentKeys(SEGMENTS, ENTRIES::key);
    return IntStream.range(0, ENTRIES.count())
        .filter(entry -> keys.segmentOf(entry) == segment)
        .iterator();
  }

  /**
   * @param fullAfter when the first node would be full without moves
   */
  FillReport.Run run(Duration fullAfter) throws IOException, InterruptedException {
    operator.await(
        "every node holds most of its share",
        TIMEOUT,
        () ->
            operator.nodes().stream()
                    .filter(node -> node.copies() >= 2 * GROWING && node.primaries() > 0)
                    .count()
                == cluster.members().size());
    operator.awaitSpread(Duration.ofSeconds(2), TIMEOUT);
    tellAll("pause-moves");
    List<SegmentReport> segments = operator.segments();
    List<Integer> growing = growing(segments, operator.id(cluster.members().getFirst()));
    preload(segments, growing);
    progress.accept(
        "preloaded; copies by node: " + operator.nodes().stream().map(NodeReport::copies).toList());
    restart();
    tellAll("resume-moves");
    progress.accept(
        "segments " + growing + " grow on " + Operator.admin(cluster.members().getFirst()));
    FillReport.Run result = grow(growing, fullAfter);
    progress.accept(
        "the first node's last decisions:\n"
            + String.join(
                "\n",
                operator
                    .tell(cluster.members().getFirst(), "decisions", Map.of())
                    .lines()
                    .dropWhile(line -> !line.contains("resumed"))
                    .toList()));
    return result;
  }

  /** Segments of one node, with their other copies spread evenly, and primaries before backups. */
  private static List<Integer> growing(List<SegmentReport> segments, String node) {
    List<SegmentReport> left =
        new ArrayList<>(segments.stream().filter(each -> each.members().contains(node)).toList());
    List<SegmentReport> chosen = new ArrayList<>();
    while (chosen.size() < GROWING) {
      SegmentReport next =
          Collections.min(
              left,
              Comparator.<SegmentReport>comparingLong(each ->
                      chosen.stream()
                          .flatMap(other -> other.members().stream())
                          .filter(each.members()::contains)
                          .count())
                  .thenComparing(each -> !each.primary().equals(node)));
      left.remove(next);
      chosen.add(next);
    }
    return chosen.stream().map(SegmentReport::segment).toList();
  }

  /**
   * Sizes the other segments by iterative proportional fitting, so that all nodes hold the same.
   */
  private void preload(List<SegmentReport> segments, List<Integer> growing)
      throws IOException, InterruptedException {
    double[] sizes = new double[SEGMENTS];
    Arrays.setAll(sizes, segment -> growing.contains(segment) ? 0 : 1);
    List<NodeReport> nodes = operator.nodes();
    for (int round = 0; round < 20; round++) {
      for (NodeReport node : nodes) {
        List<Integer> held =
            segments.stream()
                .filter(each -> each.members().contains(node.id()))
                .map(SegmentReport::segment)
                .toList();
        double factor =
            PRELOAD * LIMIT_BYTES / held.stream().mapToDouble(segment -> sizes[segment]).sum();
        held.forEach(segment -> sizes[segment] *= factor);
      }
    }
    try (ClientPool pool = connect()) {
      Filling filling = new Filling(registers, pool.clients());
      for (int segment = 0; segment < SEGMENTS; segment++) {
        long count = Math.round(sizes[segment] / ENTRY_BYTES);
        filling.writeBatch(
            IntStream.generate(unwritten.get(segment)::nextInt).limit(count).toArray());
      }
    }
  }

  /** Ends the cooldowns that forming the cluster began. A graceful stop would pass roles around. */
  private void restart() throws IOException, InterruptedException {
    cluster.members().forEach(ServerProcess::pause);
    cluster.members().forEach(ServerProcess::kill);
    for (ServerProcess node : cluster.members()) {
      node.start();
    }
    cluster.awaitReady(TIMEOUT);
  }

  private FillReport.Run grow(List<Integer> growing, Duration fullAfter)
      throws IOException, InterruptedException {
    double writesUntilFull = (1 - PRELOAD) * LIMIT_BYTES / ENTRY_BYTES;
    int writes = (int) (DURATION * writesUntilFull);
    long fullest = 0;
    List<String> errors = new ArrayList<>();
    long startNanos = System.nanoTime();
    try (ClientPool pool = connect()) {
      for (int i = 0; i < writes; i++) {
        TimeUnit.NANOSECONDS.sleep(
            startNanos + (long) (i / writesUntilFull * fullAfter.toNanos()) - System.nanoTime());
        int entry = unwritten.get(growing.get(i % GROWING)).nextInt();
        var error = registers.write(pool.clients().getFirst(), entry).error();
        // The client puts its own failures in parentheses.
        if (error.isPresent() && error.get().code().startsWith("(")) {
          throw new IOException("a write got no reply " + error.get().code());
        }
        error.ifPresent(reply -> errors.add(reply.code()));
        if (i % 16 == 0) {
          fullest =
              operator.nodes().stream()
                  .mapToLong(NodeReport::memoryBytes)
                  .reduce(fullest, Math::max);
        }
      }
      long copies =
          operator.nodes().stream().mapToLong(node -> node.load().moveTotals().done()).sum();
      int refused = Collections.frequency(errors, "OOM");
      return new FillReport.Run(
          writes,
          refused,
          errors.size() - refused,
          new Filling(registers, pool.clients()).countLost(),
          copies,
          100 * fullest / LIMIT_BYTES);
    }
  }

  private void tellAll(String action) throws IOException {
    for (ServerProcess node : cluster.members()) {
      String _ = operator.tell(node, action, Map.of());
    }
  }

  /** One client of the first node that never repeats a request. */
  private ClientPool connect() {
    List<Address> first = cluster.addresses(ClientPort.ANY_KEY).subList(0, 1);
    Connecting connecting = new Connecting(first, TIMEOUT, null, Connecting.Recovery.BY_CALLER);
    return ClientPool.open(ClientPool.Library.JEDIS, ClientPort.ANY_KEY, connecting, 1);
  }
}
