package io.starling.node.command.geo;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The matches of one search, and the options that order, limit and show them. */
final class SearchResults {
  private static final int DISTANCE_UNITS = 2;
  private static final int SORT_UNITS = 3;
  private static final int DETAIL_BYTES = 128;
  private static final Comparator<Match> NEAREST_FIRST =
      Comparator.comparingDouble(Match::distance);

  private record Match(byte[] member, double score, double distance) {}

  private final SegmentView view;
  private final List<Match> matches = new ArrayList<>();
  private boolean withDistance;
  private boolean withHash;
  private boolean withPosition;
  private boolean any;
  private @Nullable Comparator<Match> order;

  /** 0 for no limit. */
  private long count;

  SearchResults(SegmentView view) {
    this.view = view;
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
      order = NEAREST_FIRST;
    } else if (reader.take("desc")) {
      order = NEAREST_FIRST.reversed();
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
              matches.add(new Match(member, score, distance));
            }
            return true;
          });
    }
    if (order != null || (count > 0 && !any)) {
      view.charge((long) SORT_UNITS * matches.size());
      matches.sort(order == null ? NEAREST_FIRST : order);
    }
    if (count > 0 && count < matches.size()) {
      matches.subList((int) count, matches.size()).clear();
    }
  }

  Reply store(Key key, boolean distancesAsScores, String event) {
    SortedSetValue target = SortedSetValue.replacing(view, key);
    matches.forEach(
        match -> target.add(match.member(), distancesAsScores ? match.distance() : match.score()));
    target.save(view, event);
    return Reply.number(target.size());
  }

  Reply toReply() {
    ReplyList items = new ReplyList(view);
    for (Match match : matches) {
      if (hasDetails()) {
        items.add(details(match), match.member().length + DETAIL_BYTES);
      } else {
        items.add(match.member());
      }
    }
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
