package io.starling.gossip.bootstrap;

import io.starling.gossip.transport.PeerAddress;

/** What a candidate does after a round of polls. */
public sealed interface RoundResult {
  /** Found the cluster. Final. */
  record Found() implements RoundResult {}

  /** Join the cluster of the member at this address. Final. */
  record Join(PeerAddress member) implements RoundResult {}

  /** Run another round; the reason is for the operator. */
  record Wait(String reason) implements RoundResult {}
}
