package io.starling.node.rpc;

/** How a call ended, with the peer's answer or the reason that there is none. */
public record CallResult(Status status, String text) {
  public static final CallResult NO_RESPONSE =
      new CallResult(Status.UNKNOWN, "did not answer (it is down, busy or runs an older release)");

  /** What the caller knows about the action. */
  public enum Status {
    /** The peer performed it. */
    DONE,
    /** The peer answered with an error. */
    REFUSED,
    /** The request never left this node. */
    NOT_SENT,
    /** No response arrived in time. The action may have run, or may still run. */
    UNKNOWN
  }

  public boolean isDone() {
    return status == Status.DONE;
  }
}
