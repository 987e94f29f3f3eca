package io.starling.chaos.contract;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a node shows on the ports for Sentinel clients, which are off by default. */
final class SentinelFacts {
  static final String SENTINEL = "redis-sentinel-port";
  static final String REPLICA = "redis-replica-port";

  private SentinelFacts() {}

  /**
   * Replays the release's transcripts of both ports on its stopped node. The key is the fixture.
   */
  static Map<String, List<String>> replay(Release release, Path scratch) throws Exception {
    int sentinel = ContractNode.freePort();
    int replica = ContractNode.freePort();
    try (ContractNode node =
        new ContractNode(
            release.unpack("stopped", scratch),
            "--sentinel-port=" + sentinel,
            "--replica-port=" + replica)) {
      node.awaitReady();
      return Map.of(
          SENTINEL, RedisFacts.replay(sentinel, release.read(SENTINEL)),
          REPLICA, RedisFacts.replay(replica, release.read(REPLICA)));
    }
  }
}
