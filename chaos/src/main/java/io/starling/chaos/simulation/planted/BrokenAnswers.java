package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;

/** What can be wrong with what clients are told. */
final class BrokenAnswers {
  private BrokenAnswers() {}

  /** Nobody asks the primary before a read is answered. */
  static final class ReadsAnyCopy implements Sabotage {
    @Override
    public SegmentRequest request(SegmentRequest asked) {
      Levels levels = asked.levels();
      return new SegmentRequest(
              asked.segment(),
              asked.arguments(),
              new Levels(levels.write(), ReadLevel.ONE, levels.followerRead()))
          .in(asked.context());
    }
  }

  /** A majority passes for all. */
  static final class CountsAMajorityForAll implements Sabotage {
    @Override
    public SegmentRequest request(SegmentRequest asked) {
      Levels levels = asked.levels();
      return levels.write() == WriteLevel.ALL
          ? new SegmentRequest(
                  asked.segment(),
                  asked.arguments(),
                  new Levels(WriteLevel.QUORUM, levels.read(), levels.followerRead()))
              .in(asked.context())
          : asked;
    }
  }

  /** What is unknown passes for a failure. */
  static final class SaysThatItFailed implements Sabotage {
    @Override
    public Reply reply(Reply meant) {
      return meant instanceof Reply.Failure(ErrorCode code, String text)
              && code == ErrorCode.UNKNOWN
          ? new Reply.Failure(ErrorCode.TRYAGAIN, text)
          : meant;
    }
  }

  /** Each node sends a request to whom it takes for the primary, wherever it has come from. */
  static final class PassesOn implements Sabotage {
    @Override
    public boolean forwardsWhatWasForwarded() {
      return true;
    }
  }

  /** What is unknown is tried again. */
  static final class AsksAgain implements Sabotage {
    @Override
    public boolean repeatsWhatMayHaveHappened() {
      return true;
    }
  }

  /** A node believes every early answer, also one whose write it has missed. */
  static final class BelievesEarlyAnswers implements Sabotage {
    @Override
    public boolean checksEarlyAnswers() {
      return false;
    }
  }
}
