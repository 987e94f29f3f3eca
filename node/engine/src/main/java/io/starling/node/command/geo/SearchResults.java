package io.starling.node.command.geo;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.ItemBuffer;
import io.starling.node.command.bulk.SortedIndexes;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.node.command.zset.SortedSetWriter;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The matches of one search, and the options that order, limit and show them. */
final class SearchResults {
  private static final int DISTANCE_UNITS = 2;

  private static final int DETAIL_BYTES = 128;

  private record Match(byte[] member, double score, double distance) {}

  private final SegmentView view;

  /** The score of each in eight bytes, then its member; and its distance. */
  private final ItemBuffer matches;

  private boolean withDistance;
  private boolean withHash;
  private boolean withPosition;
  private boolean any;
  private boolean sorted;
  private boolean farthestFirst;

  /** 0 for no limit. */
  private long count;

  SearchResults(SegmentView view) {
    this.view = view;
    this.matches = new ItemBuffer(view);
  }

  /** Reads one option; any other is a syntax error. */
  void readOption(ArgumentReader reader) {
    if (reader.take("withdist")) {
      withDistance = true;
    } else if (reader.take("withhash")) {
      withHash = true;
    } else if (reader.take("withcoord")) {
      withPosition = true;
    } else if (reader.take("any")) {
      any = true;
    } else if (reader.take("asc")) {
      sorted = true;
      farthestFirst = false;
    } else if (reader.take("desc")) {
      sorted = true;
      farthestFirst = true;
    } else if (reader.take("count")) {
      count = Integers.parse(reader.next());
      if (count <= 0) {
        throw new RefusedException("COUNT must be > 0");
      }
    } else {
      throw RefusedException.syntaxError();
    }
  }

  void checkOptions() {
    if (any && count == 0) {
      throw new RefusedException("the ANY argument requires COUNT argument");
    }
  }

  boolean hasDetails() {
    return withDistance || withHash || withPosition;
  }

  void find(SortedSetValue set, GeoPoint center, SearchArea area) {
    for (GeoCell cell : CellCover.of(center, area)) {
      double end = (double) (cell.firstScore() + cell.scoreCount());
      set.visitFrom(
          (double) cell.firstScore(),
          (member, score) -> {
            if (score >= end || (any && matches.size() >= count)) {
              return false;
            }
            view.charge(DISTANCE_UNITS);
            double distance = area.distanceWithin(center, GeoCell.ofScore(score).center());
            if (!Double.isNaN(distance)) {
              matches.add(
                  ByteBuffer.allocate(Double.BYTES).putDouble(score).array(),
                  member,
                  Double.doubleToRawLongBits(distance));
            }
            return true;
          });
    }
  }

  /** Visits the matches within the limit, in their final order. */
  private void forEach(Consumer<Match> visitor) {
    double sign = farthestFirst ? -1 : 1;
    int shown = count > 0 ? (int) Math.min(count, matches.size()) : matches.size();
    IntConsumer show =
        index ->
            visitor.accept(
                new Match(
                    matches.bytes(index, Double.BYTES, matches.length(index)),
                    ByteBuffer.wrap(matches.bytes(index, 0, Double.BYTES)).getDouble(),
                    matches.score(index)));
    if (sorted || (count > 0 && !any)) {
      new SortedIndexes(
              view,
              matches.size(),
              index -> SortedIndexes.prefixOf(sign * matches.score(index)),
              (one, other) ->
                  Double.compare(sign * matches.score(one), sign * matches.score(other)))
          .forEach(0, shown, show);
    } else {
      IntStream.range(0, shown).forEach(show);
    }
  }

  Reply store(Key key, boolean distancesAsScores, String event) {
    SortedSetValue target = SortedSetValue.replacing(view, key);
    ItemBuffer members = new ItemBuffer(view);
    forEach(match ->
        members.addScored(match.member(), distancesAsScores ? match.distance() : match.score()));
    SortedSetWriter.fill(target, members);
    target.save(view, event);
    return Reply.number(target.size());
  }

  Reply toReply() {
    ReplyList items = new ReplyList(view);
    forEach(match -> {
      if (hasDetails()) {
        items.add(details(match), match.member().length + DETAIL_BYTES);
      } else {
        items.add(match.member());
      }
    });
    return items.toArray();
  }

  private Reply details(Match match) {
    view.charge(GeoText.FORMAT_UNITS);
    List<Reply> parts = new ArrayList<>();
    parts.add(new Reply.Bulk(match.member()));
    if (withDistance) {
      parts.add(GeoText.distance(match.distance()));
    }
    if (withHash) {
      parts.add(Reply.number((long) match.score()));
    }
    if (withPosition) {
      parts.add(GeoText.position(GeoCell.ofScore(match.score()).center()));
    }
    return new Reply.Array(parts);
  }
}
