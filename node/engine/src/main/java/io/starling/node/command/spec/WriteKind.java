package io.starling.node.command.spec;

/**
 * Whether a write hands work to another client, which may act on it at once. In a pipeline, such a
 * write waits for the earlier writes of other kinds, which may prepare the work; see {@code
 * ConnectionOrder}.
 */
public enum WriteKind {
  /** It hands nothing over. */
  PLAIN,
  PUSH,
  STREAM_ADD,
  SORTED_SET_ADD,
  PUBLICATION
}
