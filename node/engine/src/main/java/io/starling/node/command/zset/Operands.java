package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/** The inputs of a set operation with their weights, and the algorithms that combine them. */
final class Operands {
  private static final int COLLECT_UNITS = 3;
  private static final int LOOKUP_UNITS = 4;
  private static final int LOOKUP_BYTES_PER_UNIT = 256;
  private static final int COLLECT_BYTES_PER_UNIT = 64;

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

  Map<Key, Double> union() {
    Map<Key, Double> result = new LinkedHashMap<>();
    for (Input input : smallestFirst()) {
      input
          .members()
          .visit(
              (member, score) -> {
                collect(result, member, zeroIfNaN(score * input.weight()));
                return true;
              });
    }
    return result;
  }

  /** Stops when it has found {@code limit} members. */
  Map<Key, Double> intersection(long limit) {
    Map<Key, Double> result = new LinkedHashMap<>();
    List<Input> sorted = smallestFirst();
    Input smallest = sorted.getFirst();
    List<Input> others = sorted.subList(1, sorted.size());
    smallest
        .members()
        .visit(
            (member, score) -> {
              double combined = zeroIfNaN(score * smallest.weight());
              for (Input other : others) {
                double next = lookUp(other.members(), member);
                if (Double.isNaN(next)) {
                  return true;
                }
                combined = aggregate.applyAsDouble(combined, next * other.weight());
              }
              collect(result, member, combined);
              return result.size() < limit;
            });
    return result;
  }

  /** Each subtraction walks the smaller of its two sides. */
  Map<Key, Double> difference() {
    Map<Key, Double> result = new LinkedHashMap<>();
    inputs
        .getFirst()
        .members()
        .visit(
            (member, score) -> {
              collect(result, member, score);
              return true;
            });
    for (Input input : inputs.subList(1, inputs.size())) {
      ScoredMembers other = input.members();
      if (other.size() < result.size()) {
        other.visit(
            (member, score) -> {
              result.remove(Key.of(member));
              return true;
            });
      } else {
        result.keySet().removeIf(member -> !Double.isNaN(lookUp(other, member.bytes())));
      }
    }
    return result;
  }

  private double lookUp(ScoredMembers input, byte[] member) {
    view.charge(LOOKUP_UNITS + member.length / LOOKUP_BYTES_PER_UNIT);
    return input.score(member);
  }

  private void collect(Map<Key, Double> result, byte[] member, double score) {
    view.charge(COLLECT_UNITS + member.length / COLLECT_BYTES_PER_UNIT);
    result.merge(Key.of(member), score, aggregate::applyAsDouble);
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
