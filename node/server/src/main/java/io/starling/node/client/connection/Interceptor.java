package io.starling.node.client.connection;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.function.Consumer;

/** Takes a reply in place of a client, whose order and output limits still apply. */
public record Interceptor(ReplyReceiver client, Consumer<Reply> handler) implements ReplyReceiver {
  @Override
  public void receive(Reply reply) {
    handler.accept(reply);
  }

  @Override
  public void took(long nanos) {
    client.took(nanos);
  }

  @Override
  public long connection() {
    return client.connection();
  }

  @Override
  public boolean reserve(long replyBytes) {
    return client.reserve(replyBytes);
  }

  @Override
  public boolean mayAnswerLargeArguments() {
    return client.mayAnswerLargeArguments();
  }
}
