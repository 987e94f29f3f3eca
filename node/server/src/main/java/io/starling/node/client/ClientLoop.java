package io.starling.node.client;

import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.resp.ShortReplies;

/** What the connections of one event loop share, on all ports. Belongs to that loop. */
record ClientLoop(TurnBudget turns, RunReader runs, ReplyStream.LoopReplies replies) {
  private static final int REPLY_CHUNK_BYTES = 8 << 10;

  ClientLoop(TurnBudget turns, LocalLoop loop) {
    this(
        turns,
        new RunReader(loop),
        new ReplyStream.LoopReplies(new ShortReplies(REPLY_CHUNK_BYTES), loop::writeJournal));
  }
}
