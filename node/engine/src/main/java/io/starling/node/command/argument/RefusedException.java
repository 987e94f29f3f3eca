package io.starling.node.command.argument;

import io.starling.node.command.reply.ErrorCode;

/** Ends a command with an error reply, from any depth. Its changes so far are rolled back. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final String text;

  /** Refuses with the text of an error reply, one line, without its code. */
  public RefusedException(String text) {
    this(ErrorCode.ERR, text);
  }

  public RefusedException(ErrorCode code, String text) {
    super(text, null, false, false);
    this.code = code;
    this.text = text;
  }

  /** What to answer, after the code. */
  public String text() {
    return text;
  }

  public ErrorCode code() {
    return code;
  }

  public static RefusedException syntaxError() {
    return new RefusedException("syntax error");
  }

  public static RefusedException wrongType() {
    return new RefusedException(
        ErrorCode.WRONGTYPE, "Operation against a key holding the wrong kind of value");
  }
}
