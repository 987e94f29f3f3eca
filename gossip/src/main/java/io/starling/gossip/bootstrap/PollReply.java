package io.starling.gossip.bootstrap;

import java.util.List;

/**
 * A candidate's answer to a poll.
 *
 * @param expected its {@code bootstrap-expect}
 * @param contacts the candidates that it has heard from directly and recently
 * @param claimants every claimant that it knows
 */
public record PollReply(
    Candidate from, int expected, List<Candidate> contacts, List<Candidate> claimants) {
  public PollReply {
    contacts = List.copyOf(contacts);
    claimants = List.copyOf(claimants);
  }
}
