package io.starling.node.control.health;

import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns each second's {@link Symptoms} into an {@link Ailment} that begins soon and ends late. Each
 * relapse doubles the time that the node must be well, so it does not flap.
 */
public final class AilmentWatch {
  private static final long ONSET_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long HAND_OVER_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long GAP_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long RECOVERY_NANOS_MIN = Duration.ofSeconds(10).toNanos();
  private static final long RECOVERY_NANOS_MAX = Duration.ofMinutes(10).toNanos();
  private static final long CATCH_UP_NANOS_MAX = Duration.ofMinutes(10).toNanos();

  private Ailment ailment = Ailment.NONE;
  private boolean hasSymptom;
  private long symptomSinceNanos;
  private long symptomAtNanos;
  private long measuredAtNanos;
  private long beganAtNanos;
  private @Nullable Long endedAtNanos;
  private long recoveryNanos;
  private List<NodeId> cutOff = List.of();

  public void observe(Symptoms symptoms, long nowNanos) {
    cutOff = symptoms.cutOff().stream().map(NodeStatus::nodeId).toList();
    Ailment seen = symptoms.ailment();
    if (seen != Ailment.NONE) {
      measuredAtNanos = nowNanos;
    }
    // Catching up fills a narrow link, so the ailment lasts until that is done. A copy can also lag
    // for another reason, or because writers no longer wait for it, so this has a limit.
    if (seen == Ailment.NONE
        && ailment == Ailment.NETWORK
        && nowNanos - measuredAtNanos < CATCH_UP_NANOS_MAX
        && symptoms.primariesFindingItLate() > 0) {
      seen = Ailment.NETWORK;
    }
    if (!hasSymptom) {
      symptomSinceNanos = nowNanos;
    }
    hasSymptom = seen != Ailment.NONE;
    if (hasSymptom) {
      symptomAtNanos = nowNanos;
    }
    if (ailment == Ailment.NONE) {
      if (hasSymptom && nowNanos - symptomSinceNanos >= ONSET_NANOS) {
        begin(seen, nowNanos);
      }
    } else if (hasSymptom) {
      ailment = seen;
    } else if (nowNanos - symptomAtNanos >= recoveryNanos) {
      ailment = Ailment.NONE;
      endedAtNanos = nowNanos;
    }
  }

  private void begin(Ailment seen, long nowNanos) {
    boolean relapse = endedAtNanos != null && nowNanos - endedAtNanos < RECOVERY_NANOS_MAX;
    recoveryNanos = relapse ? Math.min(2 * recoveryNanos, RECOVERY_NANOS_MAX) : RECOVERY_NANOS_MIN;
    ailment = seen;
    beganAtNanos = nowNanos;
  }

  public Ailment ailment() {
    return ailment;
  }

  /** Whether the machine is still slow, and not only waiting to be trusted again. */
  public boolean isSlow(long nowNanos) {
    return ailment.isSlowness() && nowNanos - symptomAtNanos < GAP_NANOS;
  }

  /** Whether it has had its time to hand over, and should let the remaining leases lapse. */
  public boolean abdicates(long nowNanos) {
    return isSlow(nowNanos) && nowNanos - beganAtNanos >= HAND_OVER_NANOS;
  }

  /** The nodes that others reach and this one does not. */
  public List<NodeId> cutOff() {
    return cutOff;
  }
}
