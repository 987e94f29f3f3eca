package io.starling.gossip.status;

import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * How well a node is, by its own account.
 *
 * @param risk that it fails within a day, 0 to 1
 * @param signs how bad each sign of a coming failure is, 0 to 1, at most {@link #SIGNS_MAX}; what a
 *     place means is agreed upon by those who judge them
 * @param silent members that do not answer its pings, at most {@link #SILENT_MAX}
 * @param clockOffsetMillis by how much its clock is ahead of the time that it uses; otherwise 0
 * @param clockDisputed whether it uses its own clock, and the offset is that from a peer's
 * @param majorityMillis the round trip in which it reaches a majority of a typical segment; at
 *     least 1, or 0 if unknown
 * @param late its backups that acknowledge much later than the others, at most {@link #SILENT_MAX}
 */
public record HealthReport(
    float risk,
    List<Float> signs,
    Ailment ailment,
    List<NodeId> silent,
    long clockOffsetMillis,
    boolean clockDisputed,
    int majorityMillis,
    List<NodeId> late) {

  public static final int SILENT_MAX = 16;

  /** Signs that a node tells of. */
  public static final int SIGNS_MAX = 32;

  /** Of a node that has nothing to complain of. */
  public static final HealthReport SOUND = new HealthReport(0, List.of());

  public HealthReport {
    Amount.require("risk", risk);
    if (signs.size() > SIGNS_MAX) {
      throw new IllegalArgumentException("too many health signals: " + signs.size());
    }
    signs.forEach(sign -> Amount.require("sign", sign));
    majorityMillis = Math.max(0, majorityMillis);
    late = List.copyOf(late.subList(0, Math.min(late.size(), SILENT_MAX)));
    signs = List.copyOf(signs);
    silent = List.copyOf(silent.subList(0, Math.min(silent.size(), SILENT_MAX)));
  }

  /** Of a node in which its peers see nothing wrong. */
  public HealthReport(float risk, List<Float> signs) {
    this(risk, signs, Ailment.NONE, List.of(), 0, false, 0, List.of());
  }
}
