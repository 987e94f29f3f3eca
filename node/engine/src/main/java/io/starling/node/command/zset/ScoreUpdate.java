package io.starling.node.command.zset;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** One ZADD or ZINCRBY. */
public final class ScoreUpdate {

  private boolean onlyNew;
  private boolean onlyExisting;
  private boolean onlyGreater;
  private boolean onlyLess;
  private boolean countChanged;
  private boolean increment;
  private int added;
  private int changed;

  private ScoreUpdate(boolean increment) {
    this.increment = increment;
  }

  public static Reply zadd(SegmentView view, List<byte[]> arguments) {
    return new ScoreUpdate(false).evaluate(view, arguments);
  }

  static Reply zincrby(SegmentView view, List<byte[]> arguments) {
    return new ScoreUpdate(true).evaluate(view, arguments);
  }

  private Reply evaluate(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    readOptions(reader);
    List<byte[]> pairs = reader.rest();
    checkOptions(pairs.size());
    if (pairs.size() > HeldBytes.STEP) {
      view.expectWork(pairs.size());
      view.hold((long) Double.BYTES * pairs.size() / 2);
    }
    double[] scores = new double[pairs.size() / 2];
    for (int i = 0; i < scores.length; i++) {
      byte[] text = pairs.get(2 * i);
      view.charge(Doubles.parseUnits(text));
      scores[i] = Doubles.parse(text);
    }
    SortedSetValue set = SortedSetValue.open(view, Key.of(arguments.get(1)));
    double result = Double.NaN;
    boolean mayBatch =
        scores.length >= TreeBatch.WORTHWHILE
            && set.index().needsNoLocators(scores.length, i -> pairs.get(2 * i + 1));
    for (int i = 0; i < scores.length; i++) {
      if (mayBatch && set.isLarge()) {
        applyFrom(i, set, pairs, scores);
        break;
      }
      result = apply(set, pairs.get(2 * i + 1), scores[i]);
    }
    if (added + changed > 0) {
      set.save(view, increment ? "zincr" : "zadd");
    }
    return increment
        ? ScoredReply.scoreOrNil(view, result)
        : Reply.number(countChanged ? added + changed : added);
  }

  private void readOptions(ArgumentReader reader) {
    while (reader.hasNext()) {
      if (reader.take("nx")) {
        onlyNew = true;
      } else if (reader.take("xx")) {
        onlyExisting = true;
      } else if (reader.take("gt")) {
        onlyGreater = true;
      } else if (reader.take("lt")) {
        onlyLess = true;
      } else if (reader.take("ch")) {
        countChanged = true;
      } else if (reader.take("incr")) {
        increment = true;
      } else {
        return;
      }
    }
  }

  private void checkOptions(int remaining) {
    if (remaining == 0 || remaining % 2 != 0) {
      throw RefusedException.syntaxError();
    }
    if (onlyNew && onlyExisting) {
      throw new RefusedException("XX and NX options at the same time are not compatible");
    }
    if ((onlyNew && (onlyGreater || onlyLess)) || (onlyGreater && onlyLess)) {
      throw new RefusedException("GT, LT, and/or NX options at the same time are not compatible");
    }
    if (increment && remaining > 2) {
      throw new RefusedException("INCR option supports a single increment-element pair");
    }
  }

  private void applyFrom(int first, SortedSetValue set, List<byte[]> pairs, double[] scores) {
    ScoreBatch.apply(
        set,
        scores.length - first,
        i -> pairs.get(2 * (first + i) + 1),
        (i, old) -> {
          double score = decide(old, scores[first + i]);
          return Double.isNaN(score) ? old : score;
        });
  }

  /** Returns the member's new score; NaN if a condition did not hold. */
  private double apply(SortedSetValue set, byte[] member, double given) {
    double old = set.score(member);
    double score = decide(old, given);
    if (Double.isNaN(score) || score == old) {
      return score;
    }
    if (Double.isNaN(old)) {
      set.add(member, score);
    } else {
      set.changeScore(member, old, score);
    }
    return score;
  }

  /**
   * Counts the change of a member with this score, or NaN, and returns what {@link #apply} does.
   */
  private double decide(double old, double given) {
    boolean isNew = Double.isNaN(old);
    if (isNew ? onlyExisting : onlyNew) {
      return Double.NaN;
    }
    if (isNew) {
      added++;
      return given;
    }
    double score = increment ? old + given : given;
    if (Double.isNaN(score)) {
      throw new RefusedException("resulting score is not a number (NaN)");
    }
    if ((onlyGreater && score <= old) || (onlyLess && score >= old)) {
      return Double.NaN;
    }
    changed += score == old ? 0 : 1;
    return score;
  }
}
