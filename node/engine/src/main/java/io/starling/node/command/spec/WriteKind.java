package io.starling.node.command.spec;

/**
 * Whether another client may act on a write at once, because it hands over work, indexes it or
 * releases it. In a pipeline, such a write waits for the earlier writes of other kinds, which may
 * prepare the work; see {@code ConnectionOrder}.
 */
public enum WriteKind {
  /** It hands nothing over. */
  PLAIN,
  PUSH,
  STREAM_ADD,
  SORTED_SET_ADD,
  PUBLICATION,
  SET_ADD,

  /**
   * It deletes keys, or removes or acknowledges elements. Each such command is a kind of its own.
   */
  RELEASE
}
