package io.starling.node.remote;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.io.IOException;

/** A server answered with an error. */
public final class ErrorReplyException extends IOException {
  private static final long serialVersionUID = 1L;
  private final ErrorCode code;

  ErrorReplyException(Endpoint server, String command, Reply.Failure failure) {
    super(server + " refused " + command + ": " + failure.line());
    this.code = failure.code();
  }

  public ErrorCode code() {
    return code;
  }
}
