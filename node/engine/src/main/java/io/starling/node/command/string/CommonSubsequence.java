package io.starling.node.command.string;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

/** LCS: the longest common subsequence of two strings, with Redis' choice among equals. */
final class CommonSubsequence {
  private static final int CELLS_PER_UNIT = 25;

  /** Consecutive bytes that both strings have, from these offsets on. */
  private record Match(int inFirst, int inSecond, int length) {
    Reply toReply(boolean withLength) {
      return withLength
          ? Reply.array(range(inFirst), range(inSecond), Reply.number(length))
          : Reply.array(range(inFirst), range(inSecond));
    }

    private Reply range(long start) {
      return Reply.array(Reply.number(start), Reply.number(start + length - 1));
    }
  }

  private boolean lengthOnly;
  private boolean indexes;
  private boolean withMatchLength;
  private long matchLengthMin;

  private CommonSubsequence(List<byte[]> options) {
    for (Iterator<byte[]> words = options.iterator(); words.hasNext(); ) {
      byte[] word = words.next();
      if (Ascii.spells(word, "len")) {
        lengthOnly = true;
      } else if (Ascii.spells(word, "idx")) {
        indexes = true;
      } else if (Ascii.spells(word, "withmatchlen")) {
        withMatchLength = true;
      } else if (Ascii.spells(word, "minmatchlen") && words.hasNext()) {
        matchLengthMin = Integers.parse(words.next());
      } else {
        throw RefusedException.syntaxError();
      }
    }
    if (lengthOnly && indexes) {
      throw new RefusedException("If you want both the length and indexes, please just use IDX.");
    }
  }

  static Reply lcs(SegmentView view, List<byte[]> arguments) {
    byte[] first = read(view, Key.of(arguments.get(1)));
    byte[] second = read(view, Key.of(arguments.get(2)));
    CommonSubsequence request = new CommonSubsequence(arguments.subList(3, arguments.size()));
    // Redis' limit: its table takes four bytes for each pair.
    long cells = (first.length + 1L) * (second.length + 1L);
    if (cells > view.services().limits().valueBytesMax() / Integer.BYTES) {
      throw new RefusedException(
          "Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
    }
    // Each row and column also costs memory or a step of the way back.
    view.expectWork((first.length + 8L) * (second.length + 8L) / CELLS_PER_UNIT);
    view.charge(8 * (first.length + second.length + 8L) / CELLS_PER_UNIT);
    view.hold(cells / Byte.SIZE + first.length + (1L + Integer.BYTES) * second.length);
    return request.reply(first, matches(view, first, second));
  }

  private static byte[] read(SegmentView view, Key key) {
    EntryHeader header = view.header(key);
    if (header != null && header.type() != ValueType.STRING) {
      throw new RefusedException("The specified keys must contain string values");
    }
    return StringValue.lookUp(view, key).bytes();
  }

  private Reply reply(byte[] first, List<Match> matches) {
    int length = matches.stream().mapToInt(Match::length).sum();
    if (indexes) {
      List<Reply> shown =
          matches.stream()
              .filter(match -> match.length() >= matchLengthMin)
              .map(match -> match.toReply(withMatchLength))
              .toList();
      return new Reply.Pairs(
          List.of(
              Reply.Bulk.of("matches"),
              new Reply.Array(shown),
              Reply.Bulk.of("len"),
              Reply.number(length)));
    }
    ByteBuffer text = ByteBuffer.allocate(length);
    matches.reversed().forEach(match -> text.put(first, match.inFirst(), match.length()));
    return lengthOnly ? Reply.number(length) : new Reply.Bulk(text.array());
  }

  /** Last match first. */
  private static List<Match> matches(SegmentView view, byte[] first, byte[] second) {
    BitSet skipsFirst = directions(view, first, second);
    List<Match> matches = new ArrayList<>();
    int i = first.length - 1;
    int j = second.length - 1;
    while (i >= 0 && j >= 0) {
      int length = 0;
      for (; i >= 0 && j >= 0 && first[i] == second[j]; i--, j--) {
        length++;
      }
      if (length > 0) {
        matches.add(new Match(i + 1, j + 1, length));
      } else if (skipsFirst.get(i * second.length + j)) {
        i--;
      } else {
        j--;
      }
    }
    return matches;
  }

  /** For each pair of unequal bytes, whether dropping the first string's leaves more in common. */
  private static BitSet directions(SegmentView view, byte[] first, byte[] second) {
    BitSet skipsFirst = new BitSet(first.length * second.length);
    int[] lengths = new int[second.length + 1];
    for (int i = 0; i < first.length; i++) {
      view.charge(
          (i + 1L) * second.length / CELLS_PER_UNIT - (long) i * second.length / CELLS_PER_UNIT);
      int diagonal = 0;
      for (int j = 0; j < second.length; j++) {
        int above = lengths[j + 1];
        if (first[i] == second[j]) {
          lengths[j + 1] = diagonal + 1;
        } else if (above > lengths[j]) {
          skipsFirst.set(i * second.length + j);
        } else {
          lengths[j + 1] = lengths[j];
        }
        diagonal = above;
      }
    }
    return skipsFirst;
  }
}
