package io.starling.node.transaction;

/** What the transaction driver of an event loop needs for large requests. */
public interface Workers {
  /** Whether the node has reached feature level 3. */
  boolean areEnabled();

  RequestMemory memory();

  /** A worker takes no thread until it has a task. */
  Worker open();

  default WorkerSettings settings() {
    return WorkerSettings.DEFAULT;
  }
}
