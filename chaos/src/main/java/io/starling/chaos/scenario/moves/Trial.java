package io.starling.chaos.scenario.moves;

import io.starling.gossip.status.MovePhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A move and a blow to come.
 *
 * @param phase that is aimed at
 * @param pair which two of the three are hit, if it is two: 0 source and target, 1 source and third
 *     member, 2 target and third member
 * @param held whether the source stands at the beginning of the phase until the blow has fallen
 */
record Trial(MovePhase phase, MigrationFault blow, int pair, boolean held) {
  private static final int PAIRS = 3;

  /** A first try: the move runs freely, unless the phase mostly takes no time at all. */
  Trial(MovePhase phase, MigrationFault blow, int pair) {
    this(phase, blow, pair, phase == MovePhase.SEALED);
  }

  /**
   * Every blow in each of its phases, as often as there are rounds, in an order that the seed says.
   *
   * @param count at most so many; 0: all
   */
  static List<Trial> plan(
      List<MovePhase> phases, List<MigrationFault> blows, int rounds, int count, long seed) {
    List<Trial> plan = new ArrayList<>();
    Random random = new Random(seed);
    for (int round = 0; round < rounds; round++) {
      List<Trial> all = new ArrayList<>();
      for (MigrationFault blow : blows) {
        for (MovePhase phase : blow.phases()) {
          if (phases.contains(phase)) {
            all.add(new Trial(phase, blow, (all.size() + round) % PAIRS));
          }
        }
      }
      Collections.shuffle(all, random);
      plan.addAll(all);
    }
    return count == 0 ? plan : plan.subList(0, Math.min(count, plan.size()));
  }

  /**
   * Of a plan one for each phase and blow such that no such blow has fallen in that phase: as they
   * are to be tried again, and not left to luck once more.
   */
  static List<Trial> missed(List<Trial> plan, List<TrialRecord> records) {
    SortedMap<String, Trial> missed = new TreeMap<>();
    for (Trial trial : plan) {
      if (records.stream().noneMatch(trial::isDoneBy)) {
        missed.putIfAbsent(trial.word(), trial.again());
      }
    }
    return List.copyOf(missed.values());
  }

  private Trial again() {
    return new Trial(phase, blow, pair, phase != MovePhase.OFFERED && !isOfALongPhase());
  }

  /** Whether its phase lasts for seconds, so that the blow may fall anywhere in it. */
  boolean isOfALongPhase() {
    return phase == MovePhase.LOADING || phase == MovePhase.PROBATION;
  }

  private boolean isDoneBy(TrialRecord record) {
    return record.phase() == phase && record.blow() == blow;
  }

  /** Phase and blow, for people. */
  String word() {
    return MigrationFault.word(phase) + "/" + blow.word();
  }
}
