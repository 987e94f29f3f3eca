package io.starling.node.importing.live;

import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.util.List;

/** A connection to the target. */
interface Pipeline {
  /** Sends the commands together, and returns their replies, errors included. */
  List<Reply> exchange(List<List<byte[]>> commands) throws IOException;

  /** Drops the connection with its transaction. The next exchange opens another. */
  void reset();

  /** Throws for an error: {@link ImportStoppedException} unless it may pass. */
  static void requireSuccess(Reply reply) throws IOException {
    if (reply instanceof Reply.Failure failure) {
      throw mayPass(failure)
          ? new IOException(failure.line())
          : new ImportStoppedException(failure.line());
    }
  }

  static boolean mayPass(Reply.Failure failure) {
    return failure
        .line()
        .matches(
            "(EXECABORT [^:]*: )?(UNKNOWN|TRYAGAIN|CLUSTERDOWN|BUSY|NOREPLICAS|OOM|DISKFULL) .*");
  }
}
