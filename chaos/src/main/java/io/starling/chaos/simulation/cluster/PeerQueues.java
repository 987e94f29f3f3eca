package io.starling.chaos.simulation.cluster;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.ForwardMessage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets the queue to a peer be too full for a large answer now and then. Values are tiny here, so
 * every array counts as large.
 */
public final class PeerQueues {

  private static final int ONE_FULL_IN = 16;

  private static final int ONE_LOST_POP_IN = 4;

  private @Nullable RandomGenerator random;
  private @Nullable RandomGenerator popLosses;

  public void start(RandomGenerator generator) {
    random = generator;
  }

  public void stop() {
    random = null;
    popLosses = null;
  }

  /** From now on, some replies to blocking pops are dropped. */
  public void losePops(RandomGenerator generator) {
    popLosses = generator;
  }

  public boolean losesPop() {
    return popLosses != null && popLosses.nextInt(ONE_LOST_POP_IN) == 0;
  }

  boolean hasRoomFor(ForwardMessage message) {
    return random == null || !isLarge(message) || random.nextInt(ONE_FULL_IN) > 0;
  }

  private static boolean isLarge(ForwardMessage message) {
    return message instanceof ForwardMessage.AnswerPart
        || (message instanceof ForwardMessage.Answer answer
            && answer.reply() instanceof Reply.Array);
  }
}
