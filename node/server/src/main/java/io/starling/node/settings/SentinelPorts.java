package io.starling.node.settings;

/**
 * The optional ports for Sentinel clients; 0 where one is off.
 *
 * @param sentinel answers as a Redis Sentinel
 * @param replica serves like the plain port, and reports the role of a replica
 */
public record SentinelPorts(
    int sentinel, int replica, int advertisedSentinel, int advertisedReplica) {

  public SentinelPorts {
    check(Setting.SENTINEL_PORT, sentinel, Setting.ADVERTISE_SENTINEL_PORT, advertisedSentinel);
    check(Setting.REPLICA_PORT, replica, Setting.ADVERTISE_REPLICA_PORT, advertisedReplica);
  }

  private static void check(Setting setting, int port, Setting external, int advertised) {
    Range.check(setting, port, 0, 65_535);
    if (port != 0) {
      Range.check(external, advertised, 1, 65_535);
    } else if (advertised != 0) {
      throw new InvalidSettingException(external, "give " + setting.flag() + " PORT as well");
    }
  }
}
