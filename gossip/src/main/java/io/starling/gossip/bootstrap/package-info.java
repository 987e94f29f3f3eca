/**
 * Elects the one node that founds a cluster among empty nodes with identical settings.
 *
 * <p>A candidate is a node without a cluster. A claimant is a candidate that has announced that it
 * intends to found one. {@link io.starling.gossip.bootstrap.FounderElection} has the rules.
 *
 * <p>Thread rule: a pure core; the caller serializes all calls.
 */
@NullMarked
package io.starling.gossip.bootstrap;

import org.jspecify.annotations.NullMarked;
