package io.starling.node.command.geo;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.ScoreUpdate;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.storage.entry.Key;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** GEOADD, GEOPOS, GEOHASH and GEODIST. */
final class GeoMembers {
  private GeoMembers() {}

  /** Evaluated as a ZADD with the same options. */
  static Reply geoadd(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    boolean onlyNew = false;
    boolean onlyExisting = false;
    while (reader.hasNext()) {
      if (reader.take("nx")) {
        onlyNew = true;
      } else if (reader.take("xx")) {
        onlyExisting = true;
      } else if (!reader.take("ch")) {
        break;
      }
    }
    if (reader.remaining() % 3 != 0 || (onlyNew && onlyExisting)) {
      throw RefusedException.syntaxError();
    }
    int first = arguments.size() - reader.remaining();
    new HeldBytes(view).growTo((long) Long.BYTES * reader.remaining() / 3);
    long[] scores = new long[reader.remaining() / 3];
    for (int i = 0; i < scores.length; i++) {
      GeoText.chargeParsing(view, arguments.subList(first + 3 * i, first + 3 * i + 2));
      scores[i] = GeoCell.of(GeoText.readPoint(reader), GeoCell.BITS_MAX).firstScore();
      reader.next();
    }
    return ScoreUpdate.zadd(view, withScores(arguments, first, scores));
  }

  /** A view of the arguments in which a score replaces each position, from an index on. */
  private static List<byte[]> withScores(List<byte[]> arguments, int first, long[] scores) {
    return new AbstractList<>() {
      @Override
      public byte[] get(int index) {
        if (index < first) {
          return arguments.get(index);
        }
        int member = (index - first) / 2;
        return (index - first) % 2 == 0
            ? Integers.format(scores[member])
            : arguments.get(first + 3 * member + 2);
      }

      @Override
      public int size() {
        return first + 2 * scores.length;
      }
    };
  }

  static Reply geopos(SegmentView view, List<byte[]> arguments) {
    return describe(view, arguments, GeoText::position, Reply.NIL_ARRAY);
  }

  static Reply geohash(SegmentView view, List<byte[]> arguments) {
    return describe(view, arguments, point -> Reply.Bulk.of(point.geohash()), Reply.NIL);
  }

  static Reply geodist(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 4);
    if (reader.remaining() > 1) {
      throw RefusedException.syntaxError();
    }
    double unitMeters = reader.hasNext() ? GeoText.readUnit(reader) : 1;
    SortedSetValue set = SortedSetValue.read(view, Key.of(arguments.get(1)));
    GeoPoint from = GeoPoint.of(set, arguments.get(2));
    GeoPoint to = GeoPoint.of(set, arguments.get(3));
    return from == null || to == null
        ? Reply.NIL
        : GeoText.distance(from.metersTo(to) / unitMeters);
  }

  private static Reply describe(
      SegmentView view, List<byte[]> arguments, Function<GeoPoint, Reply> shown, Reply missing) {
    SortedSetValue set = SortedSetValue.read(view, Key.of(arguments.get(1)));
    ReplyList items = new ReplyList(view);
    for (byte[] member : arguments.subList(2, arguments.size())) {
      view.charge(GeoText.FORMAT_UNITS);
      GeoPoint point = GeoPoint.of(set, member);
      items.addChecked(point == null ? missing : shown.apply(point));
    }
    return items.toArray();
  }
}
