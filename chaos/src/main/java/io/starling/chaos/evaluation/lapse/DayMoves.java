package io.starling.chaos.evaluation.lapse;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the nodes decided in the course of the day, by what they told of it.
 *
 * @param roles that were to pass
 * @param copies that were to move
 * @param early how many of both were of a segment that was cold then, and hot an hour later: it
 *     left before its peak
 * @param hours of the played day at which a role or a copy was to go, in order
 */
record DayMoves(int roles, int copies, int early, List<Double> hours) {
  /** A log also has what was given up or taken back, and reasons: these are no moves. */
  private static final Pattern MOVE =
      Pattern.compile("(\\S+) segment (\\d+): (passes the primary role|moves the copy) .*");

  private static final int HOUR_SECONDS = 3_600;

  DayMoves {
    hours = hours.stream().sorted().toList();
  }

  /**
   * @param decisions lines of the nodes' logs
   * @param beganMillis when the day began; what was decided earlier is none of it
   * @param load that was played
   * @param speed played seconds in a second
   */
  static DayMoves of(Collection<String> decisions, long beganMillis, PlayedLoad load, int speed) {
    int roles = 0;
    int copies = 0;
    int early = 0;
    List<Double> hours = new ArrayList<>();
    for (String line : decisions) {
      Matcher move = MOVE.matcher(line);
      if (!move.matches()) {
        continue;
      }
      long passedMillis = Instant.parse(move.group(1)).toEpochMilli() - beganMillis;
      if (passedMillis >= 0) {
        int segment = Integer.parseInt(move.group(2));
        double second = load.playedFrom() + speed * passedMillis / 1_000.0;
        boolean role = move.group(3).startsWith("passes");
        roles += role ? 1 : 0;
        copies += role ? 0 : 1;
        early += !load.isHot(segment, second) && load.isHot(segment, second + HOUR_SECONDS) ? 1 : 0;
        hours.add((second - load.playedDay()) / HOUR_SECONDS);
      }
    }
    return new DayMoves(roles, copies, early, hours);
  }

  /** How many had been decided by an hour of the day. */
  long until(double hour) {
    return hours.stream().filter(each -> each <= hour).count();
  }
}
