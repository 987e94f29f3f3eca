package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.starling.node.acl.AccessControl;
import io.starling.node.acl.Passwords;
import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.client.server.ConfigurationParameters;
import io.starling.node.client.server.ConfigurationParameters.Change;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.command.LargeLimits;
import io.starling.node.quota.NodeQuota;
import io.starling.node.routing.Levels;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What CONFIG GET tells of a node. */
class ClientSettingsTest {
  private static final Set<Setting> SECRETS =
      EnumSet.of(Setting.SECRET, Setting.SECRET_FILE, Setting.PASSWORD, Setting.PASSWORD_FILE);

  private static final ConfigurationParameters PARAMETERS =
      new ClientSettings(
              NodeSettings.from(
                  SettingSources.of(
                      Map.of(
                          Setting.DATA,
                          "/tmp/data",
                          Setting.DURABILITY,
                          "sync",
                          Setting.SEED,
                          "10.0.0.1:7946,[::1]:7"),
                      Map.of(),
                      SettingsFile.empty())),
              new ClusterMetadata(
                  new ClusterId(1, 2),
                  new SegmentLayout(16),
                  Duration.ofSeconds(1),
                  3,
                  Levels.DEFAULT),
              NodeQuota.unlimited(1),
              AccessControl.following(
                  new MemoryCatalog(), Passwords.ANY, InstantSource.system(), () -> 1),
              new AtomicReference<>(LargeLimits.DEFAULT))
          .parameters(List.of());

  @Test
  void tellsEverySettingThatIsNoSecretUnderItsName() {
    Set<String> told = PARAMETERS.all().keySet();
    assertEquals(
        SECRETS.stream().toList(),
        Arrays.stream(Setting.values())
            // The pub/sub service supplies this row; see PubSubIT.
            .filter(setting -> setting != Setting.NOTIFY_KEYSPACE_EVENTS)
            // The move throttle supplies these; see MovePaceIT.
            .filter(setting ->
                !List.of(Setting.MOVE_BANDWIDTH, Setting.MOVE_BANDWIDTH_MIN, Setting.REPAIR_GOAL)
                    .contains(setting))
            .filter(setting -> !told.contains(setting.settingName()))
            .toList());
  }

  @Test
  void tellsWhatRedisCallsOtherwiseUnderThatNameToo() {
    SortedMap<String, String> all = PARAMETERS.all();
    assertEquals("always", all.get("appendfsync"));
    assertEquals("/tmp/data", all.get("dir"));
    assertEquals("yes", all.get("appendonly"));
    assertEquals("", all.get("requirepass"));
  }

  @Test
  void tellsWhatTheClusterWasFoundedWith() {
    SortedMap<String, String> all = PARAMETERS.all();
    assertEquals("16", all.get("segments"));
    assertEquals("1000ms", all.get("lease"));
    assertEquals("10.0.0.1:7946,[::1]:7", all.get("seed"));
  }

  @Test
  void changesTheLimitsOfLargeRequestsButNotTheirMemory() {
    assertEquals(
        new Change.Made(),
        PARAMETERS.change(Map.of("script-time-limit", "1m", "proto-max-bulk-len", "16mb")));
    assertEquals("60000ms", PARAMETERS.all().get("script-time-limit"));
    assertEquals("16777216", PARAMETERS.all().get("proto-max-bulk-len"));
    assertEquals("300000ms", PARAMETERS.all().get("lock-timeout"));
    assertInstanceOf(Change.Refused.class, PARAMETERS.change(Map.of("proto-max-bulk-len", "2gb")));
    assertInstanceOf(
        Change.Refused.class, PARAMETERS.change(Map.of("large-request-memory", "16mb")));
  }
}
