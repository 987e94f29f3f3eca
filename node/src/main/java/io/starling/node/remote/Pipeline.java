package io.starling.node.remote;

import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.util.List;

/** A connection that runs commands in batches. */
public interface Pipeline {
  /** Sends the commands together, and returns their replies, errors included. */
  List<Reply> exchange(List<List<byte[]>> commands) throws IOException;

  /** Drops the connection with its transaction. The next exchange opens another. */
  void reset();
}
