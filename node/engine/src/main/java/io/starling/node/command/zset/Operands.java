package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.MemberTable;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleBinaryOperator;

/** The inputs of a set operation with their weights, and the algorithms that combine them. */
final class Operands {

  /** About what it costs to collect a member and sort it. */
  private static final long MEMBER_UNITS = 8;

  private static final int LOOKUP_UNITS = 4;
  private static final int LOOKUP_BYTES_PER_UNIT = 256;

  /** Walking this many members costs about as much as looking one up. */
  private static final int WALKED_PER_LOOKUP = 4;

  private record Input(ScoredMembers members, double weight) {}

  private final SegmentView view;
  private final List<Input> inputs = new ArrayList<>();
  private DoubleBinaryOperator aggregate = Operands::sum;

  /** Reads {@code numkeys key...} and opens the keys. */
  Operands(SegmentView view, ArgumentReader reader, String command) {
    this.view = view;
    long count = Integers.parse(reader.next());
    if (count < 1) {
      throw new RefusedException("at least 1 input key is needed for '" + command + "' command");
    }
    if (count > reader.remaining()) {
      throw RefusedException.syntaxError();
    }
    while (inputs.size() < count) {
      inputs.add(new Input(ScoredMembers.read(view, Key.of(reader.next())), 1));
    }
  }

  /** Reads WEIGHTS or AGGREGATE; anything else is a syntax error. */
  void readOption(ArgumentReader reader) {
    if (reader.take("weights", inputs.size())) {
      inputs.replaceAll(input -> new Input(input.members(), weight(reader.next())));
    } else if (reader.take("aggregate")) {
      aggregate = readAggregate(reader);
    } else {
      throw RefusedException.syntaxError();
    }
  }

  private double weight(byte[] text) {
    view.charge(Doubles.parseUnits(text));
    return Doubles.parse(text, "weight value is not a float");
  }

  /** Unlike {@link Math#min}, these ignore a NaN and keep the first of two zeros. */
  private static DoubleBinaryOperator readAggregate(ArgumentReader reader) {
    if (reader.take("min")) {
      return (known, next) -> next < known ? next : known;
    }
    if (reader.take("max")) {
      return (known, next) -> next > known ? next : known;
    }
    if (reader.take("sum")) {
      return Operands::sum;
    }
    throw RefusedException.syntaxError();
  }

  MemberTable union() {
    view.expectWork(
        MEMBER_UNITS * inputs.stream().mapToLong(input -> input.members().size()).sum());
    MemberTable result = new MemberTable(view);
    for (Input input : smallestFirst()) {
      addAll(result, input);
    }
    return result;
  }

  private void addAll(MemberTable result, Input input) {
    input
        .members()
        .visit((member, score) -> {
          double weighted = zeroIfNaN(score * input.weight());
          int known = result.addIfAbsent(member, weighted);
          if (known != MemberTable.ABSENT) {
            combine(result, known, weighted);
          }
          return true;
        });
  }

  MemberTable intersection() {
    List<Input> sorted = smallestFirst();
    view.expectWork(MEMBER_UNITS * sorted.getFirst().members().size());
    MemberTable result = new MemberTable(view);
    addAll(result, sorted.getFirst());
    for (Input other : sorted.subList(1, sorted.size())) {
      if (isWorthWalking(other.members(), result)) {
        intersectByWalk(result, other);
      } else {
        result.retain(index -> {
          double score = lookUp(other.members(), result.member(index));
          combine(result, index, score * other.weight());
          return !Double.isNaN(score);
        });
      }
    }
    return result;
  }

  private void intersectByWalk(MemberTable result, Input other) {
    BitSet found = new BitSet();
    other
        .members()
        .visit((member, score) -> {
          int index = result.find(member);
          if (index != MemberTable.ABSENT) {
            found.set(index);
            combine(result, index, score * other.weight());
          }
          return true;
        });
    result.retain(found::get);
  }

  /** The size of the intersection, but at most {@code limit}. */
  long countCommon(long limit) {
    List<Input> sorted = smallestFirst();
    ScoredMembers smallest = sorted.getFirst().members();
    if (limit >= smallest.size() / WALKED_PER_LOOKUP) {
      return Math.min(limit, intersection().size());
    }
    List<Input> others = sorted.subList(1, sorted.size());
    long[] count = {0};
    smallest.visit((member, score) -> {
      if (others.stream().noneMatch(other -> Double.isNaN(lookUp(other.members(), member)))) {
        count[0]++;
      }
      return count[0] < limit;
    });
    return count[0];
  }

  MemberTable difference() {
    view.expectWork(MEMBER_UNITS * inputs.getFirst().members().size());
    MemberTable result = new MemberTable(view);
    addAll(result, inputs.getFirst());
    for (Input input : inputs.subList(1, inputs.size())) {
      ScoredMembers other = input.members();
      if (isWorthWalking(other, result)) {
        other.visit((member, score) -> {
          result.remove(member);
          return true;
        });
      } else {
        result.retain(index -> Double.isNaN(lookUp(other, result.member(index))));
      }
    }
    return result;
  }

  private static boolean isWorthWalking(ScoredMembers input, MemberTable result) {
    return input.size() < (long) WALKED_PER_LOOKUP * result.size();
  }

  private double lookUp(ScoredMembers input, byte[] member) {
    view.charge(LOOKUP_UNITS + member.length / LOOKUP_BYTES_PER_UNIT);
    return input.score(member);
  }

  private void combine(MemberTable result, int index, double score) {
    result.setScore(index, aggregate.applyAsDouble(result.score(index), score));
  }

  /** Redis adds scores in this order too, so sums are rounded alike. */
  private List<Input> smallestFirst() {
    return inputs.stream()
        .sorted(Comparator.comparingInt(input -> input.members().size()))
        .toList();
  }

  private static double sum(double known, double next) {
    return zeroIfNaN(known + next);
  }

  private static double zeroIfNaN(double score) {
    return Double.isNaN(score) ? 0 : score;
  }
}
