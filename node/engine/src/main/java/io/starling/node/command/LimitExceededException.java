package io.starling.node.command;

import io.starling.node.command.reply.ErrorCode;

/** Ends a whole request, even a transaction or script, without any of its changes. */
public final class LimitExceededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;

  /** The message is the text of the error reply. */
  public LimitExceededException(String message) {
    this(ErrorCode.ERR, message);
  }

  public LimitExceededException(ErrorCode code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  public ErrorCode code() {
    return code;
  }
}
