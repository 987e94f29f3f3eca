package io.starling.node.command.sort;

import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of SORT. */
final class SortOptions {
  private final List<LookupPattern> gets = new ArrayList<>();
  private @Nullable LookupPattern by;
  private byte @Nullable [] store;
  private @Nullable String patternOption;
  private boolean keepsOrder;
  private boolean descending;
  private boolean alphabetic;
  private long offset;
  private long count = -1;

  private SortOptions() {}

  static SortOptions parse(List<byte[]> arguments, boolean mayStore) {
    SortOptions options = new SortOptions();
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    while (reader.hasNext()) {
      options.read(reader, mayStore);
    }
    return options;
  }

  private void read(ArgumentReader reader, boolean mayStore) {
    if (reader.take("asc")) {
      descending = false;
    } else if (reader.take("desc")) {
      descending = true;
    } else if (reader.take("alpha")) {
      alphabetic = true;
    } else if (reader.take("limit", 2)) {
      offset = Integers.parse(reader.next());
      count = Integers.parse(reader.next());
    } else if (mayStore && reader.take("store", 1)) {
      store = reader.next();
    } else if (reader.take("by", 1)) {
      by = new LookupPattern(reader.next());
      keepsOrder |= !by.namesKeys();
      patternOption = patternOption == null && by.namesKeys() ? "BY" : patternOption;
    } else if (reader.take("get", 1)) {
      gets.add(new LookupPattern(reader.next()));
      patternOption = patternOption == null ? "GET" : patternOption;
    } else {
      throw RefusedException.syntaxError();
    }
  }

  /** The part of so many sorted elements that is returned. */
  RankRange limit(int size) {
    int first = Math.clamp(offset, 0, size);
    return new RankRange(first, count < 0 ? size - first : Math.clamp(count, 0, size - first));
  }

  /** Where the weights are; null if the elements are their own. */
  @Nullable LookupPattern by() {
    return keepsOrder ? null : by;
  }

  /** Whether BY names a constant, which turns sorting off. */
  boolean keepsOrder() {
    return keepsOrder;
  }

  List<LookupPattern> gets() {
    return gets;
  }

  byte @Nullable [] store() {
    return store;
  }

  @Nullable String patternOption() {
    return patternOption;
  }

  /** The option whose keys may be in another slot: BY, GET, or null. */
  @Nullable String optionBeyond(int slot) {
    if (by != null && !by.staysIn(slot)) {
      return "BY";
    }
    return gets.stream().allMatch(get -> get.staysIn(slot)) ? null : "GET";
  }

  boolean descending() {
    return descending;
  }

  boolean alphabetic() {
    return alphabetic;
  }
}
