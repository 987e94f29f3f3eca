package io.starling.node.importing.source;

import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import java.io.IOException;

/** The servers that together hold a source's data. Any thread. */
@FunctionalInterface
public interface Topology {
  String RESHARDED =
      "slots of the source cluster are moving or have moved; finish the resharding first";

  /** Where a shard is now. A failover changes that. */
  Endpoint locate(int shard) throws IOException;

  default int shardCount() {
    return 1;
  }

  /**
   * Throws if keys may have changed their shard, or if a primary may have been replaced without its
   * knowledge.
   */
  default void requireUnchanged() throws IOException {}

  default RespClient connect(int shard) throws IOException {
    return RespClient.connect(locate(shard), SourceAddress.SILENCE_MAX);
  }
}
