package io.starling.node.command.geo;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.flags;
import static io.starling.node.command.KeyRange.ONE;
import static io.starling.node.command.KeyRange.TWO;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import io.starling.node.command.geo.GeoSearch.Origin;
import java.util.List;

/** The rows of the command table for geospatial indexes. */
public final class GeoCommands {
  private static final CommandGroup GROUP = new CommandGroup("geo");

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("geoadd", -5, GROW, ONE, GeoMembers::geoadd)
              .since("3.2.0", "Adds members at positions, or moves them."),
          GROUP
              .row("geopos", -2, READ, ONE, GeoMembers::geopos)
              .since("3.2.0", "Returns the positions of members."),
          GROUP
              .row("geohash", -2, READ, ONE, GeoMembers::geohash)
              .since("3.2.0", "Returns the geohash strings of members."),
          GROUP
              .row("geodist", -4, READ, ONE, GeoMembers::geodist)
              .since("3.2.0", "Measures how far apart two members are."),
          GROUP
              .row("geosearch", -7, READ, ONE, GeoSearch::geosearch)
              .since("6.2.0", "Returns the members in a circle or box."),
          GROUP
              .row("geosearchstore", -8, GROW, TWO, GeoSearch::geosearchstore)
              .since("6.2.0", "Stores the members in a circle or box."),
          GROUP
              .row(
                  "georadius",
                  -6,
                  flags(WRITE, DENYOOM, MOVABLEKEYS),
                  new KeyRange(1, 1, 1, Origin.POSITION::radiusKeys),
                  Origin.POSITION::radius)
              .since("3.2.0", "Returns or stores the members around a position."),
          GROUP
              .row("georadius_ro", -6, READ, ONE, Origin.POSITION::radiusReadOnly)
              .since("3.2.10", "Returns the members around a position."),
          GROUP
              .row(
                  "georadiusbymember",
                  -5,
                  flags(WRITE, DENYOOM, MOVABLEKEYS),
                  new KeyRange(1, 1, 1, Origin.MEMBER::radiusKeys),
                  Origin.MEMBER::radius)
              .since("3.2.0", "Returns or stores the members around a member."),
          GROUP
              .row("georadiusbymember_ro", -5, READ, ONE, Origin.MEMBER::radiusReadOnly)
              .since("3.2.10", "Returns the members around a member."));

  private GeoCommands() {}
}
