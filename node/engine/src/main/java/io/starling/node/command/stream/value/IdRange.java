package io.starling.node.command.stream.value;

/** The IDs from one to another, both included. Empty if they are in the wrong order. */
public record IdRange(StreamId first, StreamId last) {
  public static final IdRange ALL = new IdRange(StreamId.MIN, StreamId.MAX);

  /** All above an ID that is not the highest possible. */
  public static IdRange after(StreamId id) {
    return new IdRange(id.next(), StreamId.MAX);
  }

  boolean contains(StreamId id) {
    return !first.isAfter(id) && !id.isAfter(last);
  }
}
