package io.starling.node.control.migration;

import io.starling.gossip.agreement.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * A segment whose former members keep their copies for a while.
 *
 * @param former where it was
 * @param now where it is
 * @param kind why it was to move; null if this node did not want it
 */
public record ProbationView(Configuration former, Configuration now, @Nullable MoveKind kind) {}
