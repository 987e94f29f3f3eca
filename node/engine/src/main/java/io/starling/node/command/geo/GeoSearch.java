package io.starling.node.command.geo;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.storage.entry.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One GEOSEARCH or GEOSEARCHSTORE, or a command of the GEORADIUS family. */
final class GeoSearch {
  /** How the center is given. */
  enum Origin {
    POSITION(6),
    MEMBER(5);

    private final int firstRadiusOption;

    Origin(int firstRadiusOption) {
      this.firstRadiusOption = firstRadiusOption;
    }

    Reply radius(SegmentView view, List<byte[]> arguments) {
      return new GeoSearch(view, arguments, 1).byRadius(this, true);
    }

    Reply radiusReadOnly(SegmentView view, List<byte[]> arguments) {
      return new GeoSearch(view, arguments, 1).byRadius(this, false);
    }

    /** The source, and the key of the last STORE or STOREDIST. */
    List<byte[]> radiusKeys(List<byte[]> arguments) {
      List<byte[]> keys = List.of(arguments.get(1));
      for (ArgumentReader reader = new ArgumentReader(arguments, firstRadiusOption);
          reader.hasNext(); ) {
        boolean stores = reader.take("store", 1) || reader.take("storedist", 1);
        byte[] argument = reader.next();
        if (stores) {
          keys = List.of(arguments.get(1), argument);
        }
      }
      return keys;
    }
  }

  private final ArgumentReader reader;
  private final SortedSetValue set;
  private final SearchResults results;
  private @Nullable Origin origin;
  private @Nullable GeoPoint center;
  private @Nullable SearchArea area;
  private @Nullable Key target;
  private boolean storesDistances;

  private GeoSearch(SegmentView view, List<byte[]> arguments, int sourceIndex) {
    GeoText.chargeParsing(view, arguments);
    reader = new ArgumentReader(arguments, sourceIndex);
    set = SortedSetValue.read(view, Key.of(reader.next()));
    results = new SearchResults(view);
  }

  static Reply geosearch(SegmentView view, List<byte[]> arguments) {
    return new GeoSearch(view, arguments, 1).byOptions(arguments.getFirst());
  }

  static Reply geosearchstore(SegmentView view, List<byte[]> arguments) {
    GeoSearch search = new GeoSearch(view, arguments, 2);
    search.target = Key.of(arguments.get(1));
    return search.byOptions(arguments.getFirst());
  }

  private Reply byRadius(Origin given, boolean mayStore) {
    readCenter(given);
    if (center == null) {
      // The key is missing, and Redis then accepts any radius and unit.
      reader.next();
      reader.next();
    } else {
      area = SearchArea.readCircle(reader);
    }
    while (reader.hasNext()) {
      boolean distances = mayStore && reader.take("storedist");
      if (distances || (mayStore && reader.take("store"))) {
        target = Key.of(reader.next());
        storesDistances = distances;
      } else {
        results.readOption(reader);
      }
    }
    checkStore("STORE option in GEORADIUS");
    return run("georadiusstore");
  }

  private Reply byOptions(byte[] command) {
    while (reader.hasNext()) {
      if (origin != Origin.POSITION && reader.take("frommember")) {
        readCenter(Origin.MEMBER);
      } else if (origin != Origin.MEMBER && reader.take("fromlonlat", 2)) {
        readCenter(Origin.POSITION);
      } else if ((area == null || !area.isBox()) && reader.take("byradius", 2)) {
        area = SearchArea.readCircle(reader);
      } else if ((area == null || area.isBox()) && reader.take("bybox", 3)) {
        area = SearchArea.readBox(reader);
      } else if (target != null && reader.take("storedist")) {
        storesDistances = true;
      } else {
        results.readOption(reader);
      }
    }
    checkStore("GEOSEARCHSTORE");
    if (origin == null || area == null) {
      String choices = origin == null ? "FROMMEMBER or FROMLONLAT" : "BYRADIUS and BYBOX";
      throw new RefusedException(
          "exactly one of %s can be specified for %s"
              .formatted(choices, CommandErrors.echo(command, command.length)));
    }
    return run("geosearchstore");
  }

  private void readCenter(Origin given) {
    origin = given;
    center = given == Origin.POSITION ? GeoText.readPoint(reader) : GeoPoint.of(set, reader.next());
    if (center == null && set.size() > 0) {
      throw new RefusedException("could not decode requested zset member");
    }
  }

  private void checkStore(String subject) {
    if (target != null && results.hasDetails()) {
      throw new RefusedException(
          subject + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
    }
  }

  private Reply run(String storeEvent) {
    results.checkOptions();
    if (center != null && area != null) {
      results.find(set, center, area);
    }
    return target == null ? results.toReply() : results.store(target, storesDistances, storeEvent);
  }
}
