package io.starling.node.actions;

import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The {@code autoscale-lease} action. An autoscaler changes the cluster only while a majority of
 * the nodes grant it this lease. The lease is kept in memory and has no effect on the node.
 */
public final class AutoscaleLease implements AdminAction {
  private static final int HOLDER_LENGTH_MAX = 64;

  private final LongSupplier nanoClock;
  private String holder = "";
  private long expiryNanos;

  public AutoscaleLease(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.expiryNanos = nanoClock.getAsLong();
  }

  /** Takes or renews the lease for {@code holder}. With 0 {@code seconds}, releases it. */
  @Override
  public synchronized Outcome perform(Map<String, String> parameters) {
    String caller = parameters.getOrDefault("holder", "");
    String seconds = parameters.getOrDefault("seconds", "");
    if (caller.isEmpty() || caller.length() > HOLDER_LENGTH_MAX || !seconds.matches("\\d{1,6}")) {
      return new Outcome.Refused(
          "expected a holder of 1 to 64 characters, and seconds from 0 to 999999");
    }
    long now = nanoClock.getAsLong();
    if (!caller.equals(holder) && expiryNanos - now > 0) {
      return new Outcome.Refused("autoscaler " + holder + " holds the lease");
    }
    holder = caller;
    expiryNanos = now + TimeUnit.SECONDS.toNanos(Long.parseLong(seconds));
    return new Outcome.Done("granted");
  }
}
