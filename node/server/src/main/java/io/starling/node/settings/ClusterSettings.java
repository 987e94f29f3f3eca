package io.starling.node.settings;

import io.starling.node.routing.Levels;
import io.starling.storage.id.HashSlot;
import java.time.Duration;
import java.util.List;

/**
 * What holds for the whole cluster. Segments and lease are used when this node founds one, and read
 * from the cluster otherwise; so are replicas and levels, unless the operator has set them here.
 *
 * @param replicas copies of every segment: 1, 3, 5 or 7, odd because an even group survives no more
 * @param segments a power of two, 1 to 16384
 * @param lease how long a member promises a primary to promise nothing to anyone else; 100 ms to 60
 *     s
 * @param levels for connections that do not choose their own
 * @param given those of {@link #INHERITED} that the operator has set
 */
public record ClusterSettings(
    int replicas, int segments, Duration lease, Levels levels, List<Setting> given) {
  /** What a node takes from its cluster unless it is told otherwise. */
  static final List<Setting> INHERITED =
      List.of(Setting.REPLICAS, Setting.WRITE_LEVEL, Setting.READ_LEVEL);

  private static final int REPLICAS_MAX = 7;
  private static final Duration LEASE_MIN = Duration.ofMillis(100);
  private static final Duration LEASE_MAX = Duration.ofSeconds(60);

  public ClusterSettings {
    if (replicas < 1 || replicas > REPLICAS_MAX || replicas % 2 == 0) {
      throw new InvalidSettingException(
          Setting.REPLICAS,
          replicas
              + " is not allowed: give 1, 3, 5 or 7 (an even count tolerates no additional failure)");
    }
    if (segments < 1 || segments > HashSlot.COUNT || Integer.bitCount(segments) != 1) {
      throw new InvalidSettingException(
          Setting.SEGMENTS, segments + " is not a power of two from 1 to 16384, such as 256");
    }
    Range.check(Setting.LEASE, lease, LEASE_MIN, LEASE_MAX);
    given = List.copyOf(given);
  }

  ClusterSettings orElse(int foundedReplicas, Levels founded) {
    return new ClusterSettings(
        given.contains(Setting.REPLICAS) ? replicas : foundedReplicas,
        segments,
        lease,
        new Levels(
            given.contains(Setting.WRITE_LEVEL) ? levels.write() : founded.write(),
            given.contains(Setting.READ_LEVEL) ? levels.read() : founded.read()),
        given);
  }
}
