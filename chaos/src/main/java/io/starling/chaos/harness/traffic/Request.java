package io.starling.chaos.harness.traffic;

/** A read or write of one key, from when it is due until it is answered or fails. */
final class Request {
  /**
   * An index of {@link VersionedKeys}. A write may change to another of its slot until it is sent.
   */
  int key;

  final boolean write;
  final long dueNanos;

  /** It follows an {@code ASK} redirection, and its {@code ASKING} has no reply yet. */
  boolean asking;

  /** The version that a write stores. Set whenever the request is sent. */
  int version;

  /** The last acknowledged version of the key when the request was sent. */
  int acknowledgedBefore;

  Request(int key, boolean write, long dueNanos) {
    this.key = key;
    this.write = write;
    this.dueNanos = dueNanos;
  }
}
