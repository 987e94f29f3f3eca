package io.starling.gossip.agreement;

import io.starling.gossip.agreement.AgreementMessage.Prepare;
import io.starling.gossip.agreement.AgreementMessage.Votes;
import io.starling.gossip.agreement.AgreementMessage.VotesWanted;
import io.starling.storage.id.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when a node whose disk went back in time may vote again, by asking the other members of
 * one configuration for their votes (docs/design/rollbacks.md#votes). A new epoch starts over.
 */
final class VoteRecall {
  private static final int ROUNDS_BETWEEN_REQUESTS_MAX = 64;

  private final NodeId self;
  private final Configuration known;
  private final ChainOutput output;
  private final long nonce;
  private final TreeMap<NodeId, ChainState> answers = new TreeMap<>();
  private long rounds;
  private long nextRequestRound = 3;

  VoteRecall(NodeId self, Configuration known, ChainOutput output, long nonce) {
    this.self = self;
    this.known = known;
    this.output = output;
    this.nonce = nonce;
  }

  /**
   * Asks the members that have not answered, or were forgetful. If a majority has and others stay
   * silent, it also asks for a promise, which makes the members decide the next epoch without this
   * node.
   */
  void ask() {
    // Each promise makes a member wait for this node, which never goes on: so ever more seldom.
    boolean needsEpoch =
        known.hasMember(self) && endsWithNextEpoch() && ++rounds >= nextRequestRound;
    if (needsEpoch) {
      nextRequestRound = rounds + Math.min(rounds, ROUNDS_BETWEEN_REQUESTS_MAX);
    }
    for (NodeId member : known.othersThan(self)) {
      if (isUnsettled(member)) {
        output.send(member, new VotesWanted(known, nonce));
      } else if (needsEpoch) {
        output.send(member, new Prepare(known, new Ballot(1, self)));
      }
    }
  }

  void answered(NodeId member, Votes votes) {
    if (votes.nonce() == nonce
        && votes.state().known().equals(known)
        && known.hasMember(member)
        && isUnsettled(member)) {
      answers.put(member, votes.state());
    }
  }

  private boolean isUnsettled(NodeId member) {
    ChainState answer = answers.get(member);
    return answer == null || answer.forgetful();
  }

  /**
   * Whether a majority had not voted on the next epoch when it answered. That epoch was then
   * undecided, so this node has never voted on a later one.
   */
  boolean endsWithNextEpoch() {
    return answers.values().stream().filter(state -> !state.isWedged()).count() >= known.majority();
  }

  /**
   * The state with which this node may vote at once; for a member, null until all others have
   * answered. Each vote that it has forgotten was for a ballot that its proposer still knows, so
   * the highest promise and acceptance of all members cover them.
   */
  @Nullable ChainState recalled(ChainState own) {
    if (!known.hasMember(self) && endsWithNextEpoch()) {
      // It has no vote to recall, and may be needed in the place of a silent member.
      return ChainState.of(known);
    }
    if (!known.othersThan(self).stream()
        .allMatch(member -> answers.containsKey(member) || output.isGivenUp(member))) {
      return null;
    }
    long remembering = answers.values().stream().filter(state -> !state.forgetful()).count();
    if (known.members().size() - remembering >= known.majority() && output.mayBeOutdated()) {
      // The others may have decided later epochs alone, which only other nodes know of.
      return null;
    }
    Ballot promised = own.promised();
    Accepted accepted = own.accepted();
    for (ChainState answer : answers.values()) {
      if (answer.promised() != null && isHigher(answer.promised(), promised)) {
        promised = answer.promised();
      }
      Accepted theirs = answer.accepted();
      if (theirs != null
          && isHigher(theirs.ballot(), accepted == null ? null : accepted.ballot())) {
        accepted = theirs;
      }
    }
    if (known.hasMember(self)) {
      // With other members, it may have gone on to later epochs that nobody here has heard of.
      boolean mayHaveGoneOn =
          accepted != null
              && !new TreeSet<>(known.members()).equals(new TreeSet<>(accepted.value().members()))
              && !endsWithNextEpoch();
      return new ChainState(known, promised, accepted, mayHaveGoneOn);
    }
    // It has no vote here, but may have been proposed as a member.
    return accepted == null ? ChainState.of(known) : null;
  }

  private static boolean isHigher(Ballot ballot, @Nullable Ballot than) {
    return than == null || ballot.compareTo(than) > 0;
  }
}
