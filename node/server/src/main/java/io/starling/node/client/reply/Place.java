package io.starling.node.client.reply;

import io.starling.node.client.stats.CommandRecorder;

/** Consecutive replies among those of a connection: one, or those of a run. */
abstract sealed class Place permits PendingReply, PendingRun {
  /** Records the requests whose replies will not be written, because the connection has closed. */
  abstract void recordIn(CommandRecorder recorder);
}
