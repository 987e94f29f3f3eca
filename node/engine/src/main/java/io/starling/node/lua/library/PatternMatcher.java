package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * Finds the matches of a {@link LuaPattern} in a subject, and charges the budget for every step.
 *
 * <p>A repetition that could also have another length leaves a {@link Choice}. When an item fails,
 * the newest choice takes its next length, and matching continues after it. There is at most one
 * choice for each item, and no recursion.
 */
final class PatternMatcher implements AutoCloseable {
  /** The most memory that a byte of a pattern needs when parsed. */
  private static final int BYTES_PER_PATTERN_BYTE = 48;

  /** A long repetition is charged in runs of this many bytes, so that a limit can stop it. */
  private static final int RUN_BYTES = 1024;

  private static final int FAILED = -1;

  private final Machine machine;
  private final LuaString subject;
  private final LuaPattern pattern;
  private final long reservedBytes;
  private final int[] marks;
  private final ArrayDeque<Choice> choices = new ArrayDeque<>(0);
  private int start;
  private int end;
  private int resume;

  /** The index of the next item to match. */
  private int item;

  /** A repetition that now ends at {@code end}, and may not end before {@code endMin}. */
  private static final class Choice {
    final int item;
    final int endMin;
    int end;

    Choice(int item, int endMin, int end) {
      this.item = item;
      this.endMin = endMin;
      this.end = end;
    }
  }

  PatternMatcher(Machine machine, LuaString subject, LuaString text, boolean mayAnchor) {
    this.machine = machine;
    this.subject = subject;
    machine.budget().step(4 + text.length() / 2);
    reservedBytes = (long) BYTES_PER_PATTERN_BYTE * text.length();
    machine.budget().reserve(reservedBytes);
    pattern = new LuaPattern(text, mayAnchor);
    marks = new int[2 * pattern.captureCount()];
  }

  @Override
  public void close() {
    machine.budget().release(reservedBytes);
  }

  /** Where the search for the next match begins. */
  int resume() {
    return resume;
  }

  boolean find(int from) {
    resume = from;
    return findNext();
  }

  boolean findNext() {
    while (resume <= subject.length()) {
      start = resume;
      end = matchAt(start);
      resume = pattern.isAnchored() ? Integer.MAX_VALUE : Math.max(end, start + 1);
      if (end != FAILED) {
        return true;
      }
    }
    return false;
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  LuaString whole() {
    return machine.substring(subject, start, end);
  }

  /** Counted from 0. The whole match stands in for the first capture of a pattern without any. */
  LuaValue capture(int index) {
    if (index == 0 && pattern.captureCount() == 0) {
      return whole();
    }
    if (index >= pattern.captureCount()) {
      throw machine.error("invalid capture index");
    }
    if (pattern.isUnclosed(index)) {
      throw machine.error("unfinished capture");
    }
    return pattern.isPosition(index)
        ? LuaValue.valueOf(marks[2 * index] + 1)
        : machine.substring(subject, marks[2 * index], marks[2 * index + 1]);
  }

  Varargs captures(int countMin) {
    LuaValue[] values = new LuaValue[Math.max(pattern.captureCount(), countMin)];
    Arrays.setAll(values, this::capture);
    return LuaValue.varargsOf(values);
  }

  /** The end of the match that starts at a position, or {@link #FAILED}. */
  private int matchAt(int from) {
    List<PatternItem> items = pattern.items();
    choices.clear();
    item = 0;
    int at = from;
    while (at != FAILED && item < items.size()) {
      machine.budget().step(1);
      at = advance(items.get(item), at);
      item++;
      while (at == FAILED && !choices.isEmpty()) {
        at = retry(choices.getLast());
      }
    }
    return at;
  }

  /** The position after the first way in which an item matches, or {@link #FAILED}. */
  private int advance(PatternItem next, int at) {
    return switch (next) {
      case PatternItem.Greedy greedy -> takeAll(greedy, at);
      case PatternItem.Lazy _ -> {
        choices.addLast(new Choice(item, at, at));
        yield at;
      }
      case PatternItem.Mark mark -> {
        marks[mark.slot()] = at;
        yield at;
      }
      case PatternItem.BackReference reference -> repeatCapture(reference.capture(), at);
      case PatternItem.Balanced pair -> skipBalanced(pair, at);
      case PatternItem.Frontier(BitSet bytes) ->
          !bytes.get(byteOrZero(at - 1)) && bytes.get(byteOrZero(at)) ? at : FAILED;
      case PatternItem.SubjectEnd _ -> at == subject.length() ? at : FAILED;
      case PatternItem.Malformed malformed -> throw machine.error(malformed.message());
    };
  }

  /** Gives a repetition its next length, or drops the choice if it has none left. */
  private int retry(Choice choice) {
    item = choice.item + 1;
    if (pattern.items().get(choice.item) instanceof PatternItem.Lazy lazy) {
      if (isIn(lazy.bytes(), choice.end)) {
        return ++choice.end;
      }
    } else if (choice.end > choice.endMin) {
      return --choice.end;
    }
    choices.removeLast();
    return FAILED;
  }

  private int takeAll(PatternItem.Greedy greedy, int from) {
    int count = 0;
    while (count < greedy.max() && isIn(greedy.bytes(), from + count)) {
      if (++count % RUN_BYTES == 0) {
        machine.budget().step(RUN_BYTES);
      }
    }
    if (count > greedy.min()) {
      machine.budget().step(count % RUN_BYTES);
      choices.addLast(new Choice(item, from + greedy.min(), from + count));
    }
    return count < greedy.min() ? FAILED : from + count;
  }

  private int repeatCapture(int capture, int at) {
    int from = marks[2 * capture];
    int length = marks[2 * capture + 1] - from;
    if (pattern.isPosition(capture) || length > subject.length() - at) {
      return FAILED;
    }
    machine.budget().scan(length);
    return LuaString.equals(subject, from, subject, at, length) ? at + length : FAILED;
  }

  private int skipBalanced(PatternItem.Balanced pair, int from) {
    if (byteOrZero(from) != pair.opening()) {
      return FAILED;
    }
    int depth = 1;
    int at = from + 1;
    while (depth > 0 && at < subject.length()) {
      machine.budget().visit(at - from);
      int b = subject.luaByte(at++);
      depth += b == pair.closing() ? -1 : b == pair.opening() ? 1 : 0;
    }

    return depth == 0 ? at : FAILED;
  }

  private boolean isIn(BitSet bytes, int at) {
    return at < subject.length() && bytes.get(subject.luaByte(at));
  }

  private int byteOrZero(int at) {
    return at >= 0 && at < subject.length() ? subject.luaByte(at) : 0;
  }
}
