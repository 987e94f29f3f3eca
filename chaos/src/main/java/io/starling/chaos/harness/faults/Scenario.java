package io.starling.chaos.harness.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What goes wrong, and what the cluster is busy with then.
 *
 * @param faults that happen at once, each to another node as far as there are enough
 * @param hold how long they last
 */
public record Scenario(State state, List<Fault> faults, Duration hold) {
  private static final String ANY = "all";
  private static final String AND = "+";

  /**
   * @throws IllegalArgumentException if two of them are of the network, which has one condition
   */
  public Scenario {
    faults = List.copyOf(faults);
    if (faults.stream().filter(fault -> fault.means() == Means.NETWORK).count() > 1) {
      throw new IllegalArgumentException("only one network fault can be active at a time");
    }
  }

  /** For as long as is usual for the longest of them. */
  public Scenario(State state, List<Fault> faults) {
    this(
        state,
        faults,
        faults.stream().map(Fault::hold).max(Comparator.naturalOrder()).orElse(Duration.ZERO));
  }

  public Scenario(State state, Fault fault) {
    this(state, List.of(fault));
  }

  /** The same, and one thing more that goes wrong meanwhile. */
  public Scenario with(Fault another) {
    List<Fault> all = new ArrayList<>(faults);
    all.add(another);
    return new Scenario(state, all);
  }

  /** The word of the command line. */
  public String word() {
    return state.word() + "/" + faults.stream().map(Fault::word).collect(Collectors.joining(AND));
  }

  /** Why it cannot be had, or not on this machine; empty if it can. */
  public Optional<String> obstacle() {
    return isPossible()
        ? faults.stream().flatMap(fault -> fault.means().obstacle().stream()).findFirst()
        : Optional.of("segments cannot tolerate another failure during a zone loss");
  }

  /** Whether a cluster can be asked to withstand it, on whatever machine. */
  public boolean isPossible() {
    boolean alone = faults.size() == 1 && state != State.FAILING_OVER;
    return alone || !faults.contains(Fault.ZONE_LOSS);
  }

  /** Whether one of its faults takes this. */
  public boolean needs(Means means) {
    return faults.stream().anyMatch(fault -> fault.means() == means);
  }

  /** With how many nodes a cluster must begin for something to go wrong. */
  public int nodesMin() {
    int members = faults.stream().mapToInt(Fault::nodesMin).max().orElse(1);
    int before = state.needsNewcomer() ? members - 1 : members;
    return Math.max(before, state.needsAnother() ? 2 : 1);
  }

  /**
   * Whether enough nodes go on meanwhile to serve clients.
   *
   * @param nodes of the cluster
   */
  public boolean sparesMost(int nodes) {
    return nodes > 2
        && faults.size() == 1
        && !state.needsAnother()
        && faults.stream().noneMatch(Fault::isWide);
  }

  /**
   * Lets it happen, and takes it back.
   *
   * @return when it began, in ticks of {@link System#nanoTime}
   */
  public long inflict(Scene scene) throws IOException, InterruptedException {
    for (Fault fault : faults) {
      fault.prepare(scene);
    }
    Undo calm = state.begin(scene);
    long begunAt = System.nanoTime();
    Deque<Undo> undone = new ArrayDeque<>();
    List<Scene> scenes = scenes(scene);
    boolean endsAll = faults.contains(Fault.KILL_ALL) || faults.contains(Fault.BLACKOUT);
    for (int i = 0; i < faults.size(); i++) {
      Undo undo = faults.get(i).begin(scenes.get(i % scenes.size()));
      if (endsAll && faults.get(i).means() == Means.NETWORK) {
        undone.addLast(undo); // The dead send nothing: they are to come back to a bad network.
      } else {
        undone.push(undo);
      }
    }
    Thread.sleep(hold());
    undone.addLast(calm);
    undoAll(undone);
    return begunAt;
  }

  /** Whatever fails: what is judged then would still suffer from the others. */
  private static void undoAll(Deque<Undo> undone) throws IOException, InterruptedException {
    IOException failure = null;
    while (!undone.isEmpty()) {
      try {
        undone.pop().run();
      } catch (IOException failed) {
        failure = failure == null || failure instanceof NoEffectException ? failed : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private List<Scene> scenes(Scene first) {
    List<Scene> scenes = new ArrayList<>(List.of(first));
    if (faults.size() > 1) {
      first.others().forEach(node -> scenes.add(first.at(node)));
    }
    return scenes;
  }

  /**
   * Everything that can go wrong, each in every state in which it can: a node that has joined is
   * drained next.
   */
  public static List<Scenario> all() {
    List<Scenario> all = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      for (State state : State.values()) {
        all.add(new Scenario(state, fault));
      }
    }
    all.removeIf(scenario -> !scenario.isPossible());
    return all;
  }

  /**
   * Those that a word of the command line means: {@code state/fault}, either of which may be {@code
   * all}, as far as it is possible; {@code fault+fault} happen at once; a fault alone happens while
   * clients write.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  public static List<Scenario> ofWord(String word) {
    int slash = word.indexOf('/');
    String state = slash < 0 ? State.WRITING.word() : word.substring(0, slash);
    String fault = word.substring(slash + 1);
    List<State> states = state.equals(ANY) ? List.of(State.values()) : List.of(State.ofWord(state));
    List<List<Fault>> faults =
        fault.equals(ANY)
            ? Arrays.stream(Fault.values()).map(List::of).toList()
            : List.of(Arrays.stream(fault.split("\\+")).map(Fault::ofWord).toList());
    List<Scenario> meant =
        faults.stream()
            .flatMap(together -> states.stream().map(each -> new Scenario(each, together)))
            .toList();
    return meant.size() == 1 ? meant : meant.stream().filter(Scenario::isPossible).toList();
  }
}
