package io.starling.node.command.spec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What Redis Cluster refuses of a command, and so the cluster port does too. */
@FunctionalInterface
public interface ClusterPortRule {
  /**
   * The error text for a call, or null if it is allowed. May refuse malformed arguments.
   *
   * @param arguments as many as the command accepts
   */
  @Nullable String refusal(List<byte[]> arguments);
}
