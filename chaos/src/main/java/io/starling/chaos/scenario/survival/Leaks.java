package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Whether nodes hold a little more after each round of faults: what {@link Footprints} cannot tell
 * from a heap that fills. Looks at each process between its starts, for a restart gives everything
 * back but files on disk, and takes the median of how all of them grew from one round to a later
 * one (Theil 1950): a node that has just been given more copies changes it little.
 */
final class Leaks {
  /** Three nodes that live through five rounds: fewer are still finding their size. */
  private static final int COMPARED_MIN = 10;

  /** If no process ends, so many rounds are enough: for three nodes five, for a single one six. */
  static final int ROUNDS_MAX = 6;

  /** Of a process that lives for days every second one is forgotten, again and again. */
  private static final int SAMPLES_MAX = 64;

  private static final double MEBIBYTE = 1 << 20;

  /** In place of a process: its node, which outlives it and keeps its files. */
  private static final long ALL = -1;

  /** A single node may differ from the others by so many times what is found in all of them. */
  private static final double OF_ONE_NODE = 3;

  /** By node and process. */
  private final TreeMap<String, TreeMap<Long, List<Sample>>> runs = new TreeMap<>();

  /** What a process may hold more and more of. */
  enum Thing {
    /** Segments have files, and change their nodes. */
    FILES("files", 4),
    THREADS("threads", 0.5),
    HEAP("MiB of heap", 1),
    /** Buffers and what libraries take; the code that the virtual machine compiles is here, too. */
    NATIVE("MiB off heap", 8),
    /** Entries come and go, and tables grow in steps. */
    DISK("MiB on disk", 32);

    private final String words;
    private final double perRoundMax;

    Thing(String words, double perRoundMax) {
      this.words = words;
      this.perRoundMax = perRoundMax;
    }
  }

  /**
   * What a process held when nothing went on.
   *
   * @param held of each {@link Thing}
   */
  record Sample(String node, long process, int round, Map<Thing, Double> held) {

    private double of(Thing thing) {
      return held.getOrDefault(thing, 0.0);
    }

    private double perRound(Sample earlier, Thing thing) {
      return (of(thing) - earlier.of(thing)) / (round - earlier.round);
    }
  }

  /** Looks at nodes at the end of a round. */
  void look(List<ServerProcess> nodes, int round) throws IOException {
    for (ServerProcess node : nodes) {
      // What nobody needs is no leak, whenever it would have been collected.
      node.tellJvm("GC.run");
      ProcessUsage usage = node.usage();
      double heap = Operator.metric(node, "starling_heap_used_bytes");
      double taken = Operator.metric(node, "starling_heap_committed_bytes");
      add(
          new Sample(
              node.server().name(),
              node.pid(),
              round,
              Map.of(
                  Thing.FILES, (double) usage.files(),
                  Thing.THREADS, (double) usage.threads(),
                  Thing.HEAP, heap / MEBIBYTE,
                  Thing.NATIVE, (usage.ownBytes() - taken) / MEBIBYTE,
                  Thing.DISK, node.diskBytes() / MEBIBYTE)));
    }
  }

  void add(Sample sample) {
    TreeMap<Long, List<Sample>> ofNode =
        runs.computeIfAbsent(sample.node(), first -> new TreeMap<>());
    for (long run : new long[] {sample.process(), ALL}) {
      List<Sample> samples = ofNode.computeIfAbsent(run, first -> new ArrayList<>());
      samples.add(sample);
      if (samples.size() > SAMPLES_MAX) {
        ofNode.put(
            run,
            IntStream.range(0, samples.size())
                .filter(i -> i % 2 == 0)
                .mapToObj(samples::get)
                .collect(Collectors.toCollection(ArrayList::new)));
      }
    }
  }

  /** What is to be said at the end. */
  Check check() {
    String what = "file, thread, memory and disk use is stable across rounds";
    EnumMap<Thing, Double> growths = new EnumMap<>(Thing.class);
    for (Thing thing : Thing.values()) {
      growths.put(thing, growth(thing));
    }
    if (growths.containsValue(Double.NaN)) {
      return Check.open(what, "too few rounds without a node restart");
    }
    boolean held =
        growths.entrySet().stream().allMatch(each -> each.getValue() <= each.getKey().perRoundMax);
    String found =
        growths.entrySet().stream()
            .map(each -> text(each.getValue(), each.getKey()))
            .collect(Collectors.joining(", ", "growth per round: ", ""));
    return new Check(what, held, found);
  }

  private static String text(double growth, Thing thing) {
    return String.format(Locale.ROOT, "%.1f %s", growth, thing.words);
  }

  /**
   * In a round, of all nodes together; of one alone if it stands out. Not a number if too little is
   * known.
   */
  private double growth(Thing thing) {
    List<Double> all = new ArrayList<>();
    double most = 0;
    for (TreeMap<Long, List<Sample>> ofNode : runs.values()) {
      List<Double> own = growths(ofNode, thing);
      all.addAll(own);
      if (own.size() >= COMPARED_MIN) {
        most = Math.max(most, median(own));
      }
    }
    if (all.size() < COMPARED_MIN) {
      return Double.NaN;
    }
    return most > OF_ONE_NODE * thing.perRoundMax ? most : median(all);
  }

  private static List<Double> growths(SortedMap<Long, List<Sample>> ofNode, Thing thing) {
    List<Double> growths = new ArrayList<>();
    ofNode.forEach((run, samples) -> {
      if ((run == ALL) != (thing == Thing.DISK)) {
        return;
      }
      // A process grows until it has done everything once.
      for (int i = 2; i < samples.size(); i++) {
        for (Sample earlier : samples.subList(1, i)) {
          growths.add(samples.get(i).perRound(earlier, thing));
        }
      }
    });
    return growths;
  }

  private static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted[sorted.length / 2];
  }
}
