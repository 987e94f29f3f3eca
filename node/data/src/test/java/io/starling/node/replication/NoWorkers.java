package io.starling.node.replication;

import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.Workers;

/** Those of a node below feature level 3. */
public final class NoWorkers implements Workers {
  @Override
  public boolean areEnabled() {
    return false;
  }

  @Override
  public RequestMemory memory() {
    throw new AssertionError("no request is large");
  }

  @Override
  public Worker open() {
    throw new AssertionError("no request is large");
  }
}
