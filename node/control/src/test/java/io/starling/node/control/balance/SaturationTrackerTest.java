package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.LatestLoad;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * A character is a second. The loop is calm (.), nearly full (n), saturated (s), or saturated with
 * twice the work (S). While moves are paused (_), it is not observed. The answer in each second is
 * y or -.
 */
final class SaturationTrackerTest {
  private long nowNanos;

  private String answers(String seconds, Predicate<SaturationTracker> question) {
    SaturationTracker tracker = new SaturationTracker();
    StringBuilder answers = new StringBuilder();
    for (int second = 0; second < seconds.length(); second++) {
      LatestLoad load =
          switch (seconds.charAt(second)) {
            case 'n' -> new LatestLoad(0.8f, 0.8f, false);
            case 's' -> new LatestLoad(1, 1, true);
            case 'S' -> new LatestLoad(1, 2, true);
            default -> new LatestLoad(0.2f, 0.2f, false);
          };
      nowNanos = (100 + second) * 1_000_000_000L;
      if (seconds.charAt(second) != '_') {
        tracker.observe(List.of(LatestLoad.NONE, load), nowNanos);
      }
      answers.append(question.test(tracker) ? 'y' : '-');
    }
    return answers.toString();
  }

  @Test
  void aSaturationLastsThroughAShortGapButNotALongOne() {
    assertEquals("----yy", answers(".ssnss", SaturationTracker::isLasting));
    assertEquals("---------y", answers(".snnnnssss", SaturationTracker::isLasting));
  }

  @Test
  void aJumpOfTheWorkBeginsAgainButDoesNotHoldBackTheOtherRulesAgain() {
    assertEquals("-y---y--", answers(".ssssSSS", SaturationTracker::hasJustBegun));
    assertEquals("-yyy----", answers(".ssssSSS", tracker -> tracker.newForNanos(nowNanos) > 0));
  }

  @Test
  void aRiseToNearlyFullIsNewForOneMeasure() {
    assertEquals("--y--", answers("..nn.", tracker -> tracker.newForNanos(nowNanos) > 0));
  }

  @Test
  void nothingStaysNewWhileMovesArePaused() {
    assertEquals("-yyy-", answers(".s___", tracker -> tracker.newForNanos(nowNanos) > 0));
    assertEquals("-yyy-", answers(".n___", tracker -> tracker.newForNanos(nowNanos) > 0));
  }

  @Test
  void aSaturationInEverySecondMeasureIsNotSteady() {
    assertEquals("----yyyy", answers(".snsnsns", SaturationTracker::isLasting));
    assertEquals("--------", answers(".snsnsns", SaturationTracker::isSteady));
    assertEquals("----yy", answers(".sssss", SaturationTracker::isSteady));
  }
}
