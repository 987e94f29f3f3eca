package io.starling.node.command;

import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.function.Consumer;

/** Where the server registers the connection commands that scripts may call, such as INFO. */
public interface NodeQueries {
  /** Is called, and answers once, in any thread. */
  @FunctionalInterface
  interface Query {
    void ask(List<byte[]> arguments, Consumer<Reply> reply);
  }

  void register(String command, Query query);
}
