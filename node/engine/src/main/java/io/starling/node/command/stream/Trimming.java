package io.starling.node.command.stream;

import io.starling.node.command.CommandServices;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.stream.value.EntryLog;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import org.jspecify.annotations.Nullable;

/** The options {@code MAXLEN|MINID [=|~] threshold [LIMIT count]} of XADD and XTRIM. */
final class Trimming {
  private static final long ABSENT = -1;
  private static final long DEFAULT_LIMIT_RUNS = 100;
  private static final long DEFAULT_LIMIT_RUN_ENTRIES_MAX = 10_000;

  private long lengthMax = ABSENT;
  private @Nullable StreamId idMin;
  private boolean approximate;
  private long limit = ABSENT;

  /** Returns whether the next argument began one of these options. */
  boolean readOption(ArgumentReader reader) {
    if (reader.take("maxlen", 1)) {
      lengthMax = nonNegative(threshold(reader), "MAXLEN");
    } else if (reader.take("minid", 1)) {
      idMin = IdArguments.exact(threshold(reader));
    } else if (reader.take("limit", 1)) {
      limit = nonNegative(reader.next(), "LIMIT");
    } else {
      return false;
    }
    return true;
  }

  /** Refuses options that do not go together. */
  void check(boolean strategyRequired) {
    if (!hasStrategy() && limit > 0) {
      throw new RefusedException(
          "syntax error, LIMIT cannot be used without specifying a trimming strategy");
    }
    if (!hasStrategy() && strategyRequired) {
      throw new RefusedException("syntax error, XTRIM must be called with a trimming strategy");
    }
    if (limit != ABSENT && !approximate) {
      throw new RefusedException("syntax error, LIMIT cannot be used without the special ~ option");
    }
  }

  /** Returns how many entries it removed. */
  int apply(StreamValue stream, CommandServices services) {
    if (!hasStrategy()) {
      return 0;
    }
    EntryLog entries = stream.entries();
    long excess =
        idMin == null ? Math.max(0, entries.size() - lengthMax) : entries.countBelow(idMin);
    if (approximate && limit != 0) {
      excess = Math.min(excess, limit == ABSENT ? defaultLimit(services) : limit);
    }
    int count = approximate ? entries.inWholeRuns((int) excess) : (int) excess;
    stream.removeOldest(count);
    return count;
  }

  private static long defaultLimit(CommandServices services) {
    EncodingParameter parameter = EncodingParameter.STREAM_NODE_MAX_ENTRIES;
    long runEntries = Math.min(services.encoding(parameter), DEFAULT_LIMIT_RUN_ENTRIES_MAX);
    return DEFAULT_LIMIT_RUNS * (runEntries > 0 ? runEntries : parameter.defaultValue());
  }

  private boolean hasStrategy() {
    return lengthMax != ABSENT || idMin != null;
  }

  private byte[] threshold(ArgumentReader reader) {
    if (hasStrategy()) {
      throw new RefusedException(
          "syntax error, MAXLEN and MINID options at the same time are not compatible");
    }
    approximate = !reader.take("=", 1) && reader.take("~", 1);
    return reader.next();
  }

  private static long nonNegative(byte[] text, String option) {
    long number = Integers.parse(text);
    if (number < 0) {
      throw new RefusedException("The " + option + " argument must be >= 0.");
    }
    return number;
  }
}
