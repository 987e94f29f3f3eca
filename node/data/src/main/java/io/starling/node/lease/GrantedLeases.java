package io.starling.node.lease;

import java.util.Arrays;

/**
 * The member's side: until when this node has lent its segments to their primaries.
 *
 * <p>A restarted node has forgotten what it lent, so it lends nothing away and promises nothing
 * until a full lease has passed since its start.
 */
public final class GrantedLeases {
  private final long grantedNanos;
  private final long forgottenUntilNanos;

  /** By segment. */
  private long[] untilNanos = {};

  private long[] reliedOnUntilNanos = {};

  /**
   * @param mayHaveGranted whether an earlier process on the same data may have lent something that
   *     still runs
   */
  public GrantedLeases(LeaseSettings settings, boolean mayHaveGranted, long nowNanos) {
    this.grantedNanos = settings.grantedNanos();
    this.forgottenUntilNanos = mayHaveGranted ? nowNanos + grantedNanos : nowNanos;
  }

  /** Lends a segment to its primary, from now on. */
  public void grant(int segment, long nowNanos) {
    grant(segment, nowNanos, false);
  }

  /** The same, for a primary that may rely on only half of it. Earlier leases still bind. */
  public void grant(int segment, long nowNanos, boolean half) {
    int known = untilNanos.length;
    if (segment >= known) {
      untilNanos = Arrays.copyOf(untilNanos, Math.max(segment + 1, 2 * known));
      Arrays.fill(untilNanos, known, untilNanos.length, forgottenUntilNanos);
      reliedOnUntilNanos = Arrays.copyOf(reliedOnUntilNanos, untilNanos.length);
      Arrays.fill(reliedOnUntilNanos, known, untilNanos.length, forgottenUntilNanos);
    }
    untilNanos[segment] = nowNanos + grantedNanos;
    long reliedOn = nowNanos + (half ? grantedNanos / 2 : grantedNanos);
    if (reliedOn - reliedOnUntilNanos[segment] > 0) {
      reliedOnUntilNanos[segment] = reliedOn;
    }
  }

  /** When the read leases end that an earlier process may have granted as a primary. */
  public long forgottenReadLeasesEndNanos() {
    return forgottenUntilNanos - grantedNanos / 2;
  }

  /** Whether somebody may still rely on this member for a segment. */
  public boolean isLent(int segment, long nowNanos) {
    return nowNanos - lentUntilNanos(segment) < 0;
  }

  /** When the last lease of a segment ends or ended, as far as this node can know. */
  public long lentUntilNanos(int segment) {
    long until = segment < untilNanos.length ? untilNanos[segment] : forgottenUntilNanos;
    return until - forgottenUntilNanos < 0 ? forgottenUntilNanos : until;
  }

  /**
   * When the last holder stops relying on a lease of a segment; {@link #lentUntilNanos} at most.
   */
  public long reliedOnUntilNanos(int segment) {
    return segment < reliedOnUntilNanos.length ? reliedOnUntilNanos[segment] : forgottenUntilNanos;
  }
}
