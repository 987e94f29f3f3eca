package io.starling.forecast.shed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.function.DoubleBinaryOperator;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** What holds for all who look ahead. */
@Tag("long")
class ProspectLawsTest {
  /** Of {@link Model}: nodes are used to a half or so, and some would come over their threshold. */
  private static final double WARM = 3;

  /** Nodes are used to a third or so: there is room for all at any time, as a rule. */
  private static final double MILD = 2;

  /** Nodes are asked for more than they should ever do. */
  private static final double CROWDED = 10;

  /** So many that none of them is too large for a node. */
  private static final int SMALL = 240;

  private static final ShedRule<String> RULE =
      new ShedRule<>(Policy.of(Strategy.BALANCED), Scene.HASH);

  /** That of all moments; of the present alone only for a node that is over its threshold now. */
  @Property(tries = 200)
  void eachTakenMoveLowersThePotentialOfAllMomentsUnlessANodeHasToHelpItself(
      @ForAll long seed,
      @ForAll @IntRange(min = 2, max = 9) int nodes,
      @ForAll @IntRange(min = 1, max = 4) int moments) {
    Model model = new Model(seed, nodes, 48, moments, WARM);
    for (String node : model.names) {
      boolean helpsItself = model.utilisation(node) > Policy.of(Strategy.BALANCED).nodeThreshold();
      for (Move<String> move : RULE.decide(model.view(node, 0, Past.NONE)).moves()) {
        double before = model.potential(true);
        double beforeNow = model.potential(false);
        model.carryOut(move, 0);
        assertTrue(
            model.potential(true) < before || (helpsItself && model.potential(false) < beforeNow),
            () -> move + " of " + node);
      }
    }
  }

  @Property(tries = 50)
  void whoForeseesThatAllStaysAsItIsDecidesAsIfItDidNotLookAhead(@ForAll long seed) {
    decidesAsIfItDidNotLookAhead(new Model(seed, 6, 48, 2, WARM), (now, ahead) -> now);
  }

  @Property(tries = 50)
  void aDecreaseThatIsForeseenMovesNothing(@ForAll long seed) {
    decidesAsIfItDidNotLookAhead(new Model(seed, 6, 48, 2, WARM), Math::min);
  }

  @Property(tries = 50)
  void whereAllAreBeyondTheThresholdThePresentAloneDecides(@ForAll long seed) {
    Model model = new Model(seed, 6, SMALL, 2, CROWDED);
    double threshold = Policy.of(Strategy.BALANCED).nodeThreshold();
    Assume.that(model.names.stream().allMatch(node -> model.utilisation(node) > threshold));
    decidesAsIfItDidNotLookAhead(model, (now, ahead) -> ahead);
  }

  private static void decidesAsIfItDidNotLookAhead(Model model, DoubleBinaryOperator ahead) {
    model.foresee(ahead);
    for (String node : model.names) {
      View<String> view = model.view(node, 0, Past.NONE);
      assertEquals(RULE.decide(view.ofThePresent()), RULE.decide(view));
    }
  }

  /** The forecast is wrong for ever, and yet nothing goes to and fro between now and then. */
  @Property(tries = 10)
  void withALoadThatIsForeseenAndNeverComesAllComesToRest(
      @ForAll long seed,
      @ForAll @IntRange(min = 3, max = 5) int nodes,
      @ForAll @IntRange(min = 1, max = 3) int moments) {
    Model model = new Model(seed, nodes, SMALL, moments, MILD);
    restsIfThereIsRoom(model, () -> {});
  }

  /** What comes back in turn is foreseen as a whole: in the end one placement suits all of it. */
  @Property(tries = 10)
  void withALoadThatComesBackInTurnAllComesToRest(
      @ForAll long seed,
      @ForAll @IntRange(min = 3, max = 5) int nodes,
      @ForAll @IntRange(min = 1, max = 3) int moments) {
    Model model = new Model(seed, nodes, SMALL, moments, MILD);
    restsIfThereIsRoom(model, model::turn);
  }

  /** A cluster in which a small gain is left after the first moves. */
  @Example
  void theDecayingMinimumGainCausesNoMoveInTheLastHours() {
    Play play = new Play(new Model(-11, 5, SMALL, 3, MILD));
    play.minutes(240);
    assertEquals(240 - 6, play.minutesWithoutMove());
  }

  /**
   * Plays three hours, and up to three more until one passes without a move: the minimum gain
   * decays for hours, so a small useful move can come late. A node that stays over its threshold
   * keeps trying and is exempt.
   */
  private static void restsIfThereIsRoom(Model model, Runnable everyTenMinutes) {
    Play play = new Play(model);
    double threshold = Policy.of(Strategy.BALANCED).nodeThreshold();
    for (int minute = 10; minute <= 360; minute += 10) {
      play.minutes(10);
      everyTenMinutes.run();
      if (minute >= 180
          && (play.minutesWithoutMove() >= 60
              || model.names.stream()
                  .anyMatch(node -> model.utilisationAtWorst(node) > threshold))) {
        return;
      }
    }
    fail("moved " + play.minutesWithoutMove() + " minutes ago");
  }
}
