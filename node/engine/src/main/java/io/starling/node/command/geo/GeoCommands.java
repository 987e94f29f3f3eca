package io.starling.node.command.geo;

import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.NO_TIPS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.geo.GeoSearch.Origin;
import io.starling.node.command.spec.KeySpec;
import io.starling.node.command.spec.Keys;
import java.util.List;

/** The rows of the command table for geospatial indexes. */
public final class GeoCommands {
  public static final List<Command> ROWS =
      CommandGroup.GEO.of(
          row("geoadd", -5, GROW_SLOW, key(UPDATE), GeoMembers::geoadd)
              .since("3.2.0", "Adds members at positions, or moves them.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> [NX|XX] [CH] (<longitude:float> <latitude:float> <member>) ..."),
          row("geopos", -2, READ_SLOW, key(READ), GeoMembers::geopos)
              .since("3.2.0", "Returns the positions of members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> ..."),
          row("geohash", -2, READ_SLOW, key(READ), GeoMembers::geohash)
              .since("3.2.0", "Returns the geohash strings of members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> ..."),
          row("geodist", -4, READ_SLOW, key(READ), GeoMembers::geodist)
              .since("3.2.0", "Measures how far apart two members are.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member1> <member2> [M|KM|FT|MI]"),
          row("geosearch", -7, READ_SLOW, key(READ), GeoSearch::geosearch)
              .since("6.2.0", "Returns the members in a circle or box.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> (FROMMEMBER <member>|FROMLONLAT <longitude:float> <latitude:float>)"
                      + " (BYRADIUS <radius:float> (M|KM|FT|MI)|BYBOX <width:float> <height:float>"
                      + " (M|KM|FT|MI)) [ASC|DESC] [COUNT <count:int> [ANY]] [WITHCOORD] [WITHDIST]"
                      + " [WITHHASH]"),
          row("geosearchstore", -8, GROW_SLOW, twoKeys(OVERWRITE, READ), GeoSearch::geosearchstore)
              .since("6.2.0", "Stores the members in a circle or box.")
              .reply(SMALL, NO_TIPS)
              .syntax(
                  "<destination:key> <source:key> (FROMMEMBER <member>|FROMLONLAT"
                      + " <longitude:float> <latitude:float>) (BYRADIUS <radius:float>"
                      + " (M|KM|FT|MI)|BYBOX <width:float> <height:float> (M|KM|FT|MI)) [ASC|DESC]"
                      + " [COUNT <count:int> [ANY]] [STOREDIST]"),
          row(
                  "georadius",
                  -6,
                  GROW_SLOW,
                  sourceAndStore(Origin.POSITION, 6),
                  Origin.POSITION::radius)
              .since("3.2.0", "Returns or stores the members around a position.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> <longitude:float> <latitude:float> <radius:float> (M|KM|FT|MI)"
                      + " [WITHCOORD] [WITHDIST] [WITHHASH] [COUNT <count:int> [ANY]] [ASC|DESC]"
                      + " [STORE <key>] [STOREDIST <key>]"),
          row("georadius_ro", -6, READ_SLOW, key(READ), Origin.POSITION::radiusReadOnly)
              .since("3.2.10", "Returns the members around a position.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> <longitude:float> <latitude:float> <radius:float> (M|KM|FT|MI)"
                      + " [WITHCOORD] [WITHDIST] [WITHHASH] [COUNT <count:int> [ANY]] [ASC|DESC]"),
          row(
                  "georadiusbymember",
                  -5,
                  GROW_SLOW,
                  sourceAndStore(Origin.MEMBER, 5),
                  Origin.MEMBER::radius)
              .since("3.2.0", "Returns or stores the members around a member.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> <member> <radius:float> (M|KM|FT|MI) [WITHCOORD] [WITHDIST]"
                      + " [WITHHASH] [COUNT <count:int> [ANY]] [ASC|DESC] [STORE <key>] [STOREDIST"
                      + " <key>]"),
          row("georadiusbymember_ro", -5, READ_SLOW, key(READ), Origin.MEMBER::radiusReadOnly)
              .since("3.2.10", "Returns the members around a member.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> <member> <radius:float> (M|KM|FT|MI) [WITHCOORD] [WITHDIST]"
                      + " [WITHHASH] [COUNT <count:int> [ANY]] [ASC|DESC]"));

  private GeoCommands() {}

  private static Keys sourceAndStore(Origin origin, int firstOption) {
    return key(READ)
        .andParsed(
            origin::radiusKeys,
            KeySpec.afterKeyword("STORE", firstOption, OVERWRITE),
            KeySpec.afterKeyword("STOREDIST", firstOption, OVERWRITE));
  }
}
