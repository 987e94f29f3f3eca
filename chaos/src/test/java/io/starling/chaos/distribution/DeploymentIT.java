package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Service;
import io.starling.chaos.distribution.Sandbox.Host;
import io.starling.chaos.distribution.Sandbox.Workload;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines, environment, mounts and probes of the archive's deployment files. */
@EnabledIfEnvironmentVariable(named = "STARLING_THIRD_PARTY_TESTS", matches = "1")
final class DeploymentIT {
  private static final int ADMIN_PORT = 9379;

  private final List<Host> hosts = new ArrayList<>();
  private Path home;
  @AutoClose private Sandbox sandbox;

  @BeforeEach
  void unpack(@TempDir Path directory) throws Exception {
    home = Archive.unpack(directory);
    sandbox = new Sandbox(directory);
  }

  @Test
  void theComposeServicesFormACluster() throws Exception {
    Image image = new Image(sandbox, home);
    ComposeFile file = ComposeFile.parse(read("node/deploy/docker/compose.yaml"));
    for (String name : file.services().keySet()) {
      hosts.add(file.start(name, sandbox, image));
    }
    ComposeFile.ComposeService first = file.services().get("starling-1");
    ClusterChecks.awaitReplicated(sandbox, hosts, first.containerPort(1));
    for (Host host : hosts) {
      host.child().await("health", () -> sandbox.exec(host, image.words("HEALTHCHECK")).succeeds());
    }
    ClusterChecks.assertServesAWrite(sandbox, hosts, first.containerPort(0), "key");

    String status = sandbox.exec(hosts.getFirst(), List.of("starling", "status")).result();
    assertTrue(status.contains("starling-3"), status);
    Child write = sandbox.exec(hosts.getFirst(), List.of("touch", "/file"));
    assertTrue(!write.succeeds() && write.output().contains("Read-only"), write.output());
    sandbox.stop(hosts, Duration.parse("PT" + first.stopGracePeriod()));
  }

  @Test
  void theStatefulSetKeepsWritesThroughARollingUpdateAndAFullRestart() throws Exception {
    Manifest manifest = Manifest.parse(read("node/deploy/kubernetes/starling.yaml"));
    Pods pods = new Pods(sandbox, new Image(sandbox, home), manifest);
    List<Integer> ports =
        manifest.get(Service.class, "starling").getSpec().getPorts().stream()
            .map(port -> manifest.port(port.getTargetPort()))
            .toList();
    sandbox.createSecrets("starling");
    startAll(pods);

    for (int ordinal = hosts.size() - 1; ordinal >= 0; ordinal--) {
      pods.delete(List.of(hosts.remove(ordinal)));
      ClusterChecks.assertServesAWrite(sandbox, hosts, ports.getFirst(), "without-" + ordinal);
      hosts.add(ordinal, pods.start(ordinal));
      // Only readiness paces the update: some Kubernetes versions ignore minReadySeconds here.
      pods.await(hosts.get(ordinal), manifest.container().getReadinessProbe());
    }

    pods.delete(hosts);
    hosts.clear();
    startAll(pods);
    for (int port : ports) {
      for (int ordinal = 0; ordinal < hosts.size(); ordinal++) {
        assertEquals("value", sandbox.redis(hosts.get(ordinal), port, "GET", "without-" + ordinal));
      }
    }
  }

  @Test
  void theUnitIsValidAndFormsAClusterWithTheExampleConfiguration() throws Exception {
    String file = "node/deploy/systemd/starling.service";
    sandbox.run("copy", home.toString(), "/opt/starling");
    assertEquals("", sandbox.run("verify_unit", "/opt/starling/" + file));

    Properties unit = new Properties();
    unit.load(new StringReader(read(file)));
    for (String machine : List.of("first", "second", "third")) {
      hosts.add(startUnit(machine, unit));
    }
    ClusterChecks.awaitReplicated(sandbox, hosts, ADMIN_PORT);
    ClusterChecks.assertServesAWrite(sandbox, hosts, 6379, "key");
    sandbox.stop(
        hosts.subList(0, 1),
        Duration.ofSeconds(Long.parseLong(unit.getProperty("TimeoutStopSec"))));
  }

  /** The first pod is scheduled early. Alone, it must be alive but not ready. */
  private void startAll(Pods pods) throws Exception {
    Container container = pods.manifest().container();
    Host first = pods.start(0);
    pods.await(first, container.getStartupProbe());
    pods.await(first, container.getLivenessProbe());
    assertFalse(pods.passes(first, container.getReadinessProbe()));
    hosts.add(first);
    while (hosts.size() < pods.manifest().statefulSet().getReplicas()) {
      hosts.add(pods.start(hosts.size()));
    }
    for (Host pod : hosts) {
      pods.await(pod, container.getReadinessProbe());
    }
    ClusterChecks.awaitReplicated(sandbox, hosts, ADMIN_PORT);
  }

  private Host startUnit(String machine, Properties unit) throws Exception {
    String user = "999:999";
    String configuration =
        read("conf/starling.conf")
            .replaceFirst("advertise = .*", "advertise = " + sandbox.nextAddress());
    sandbox.createSecrets(machine + "-etc");
    sandbox.run("write", "volumes/" + machine + "-etc/starling.conf", configuration);
    List<String> mounts = new ArrayList<>(List.of(machine + "-etc:/etc/starling:ro"));
    for (String target :
        List.of("/tmp", "/dev/shm", "/var/lib/" + unit.getProperty("StateDirectory"))) {
      sandbox.run("volume", machine + target, user, "700");
      mounts.add(machine + target + ":" + target + ":rw");
    }
    // Without JAVA_HOME, as under systemd: the launcher has to find the JDK.
    return sandbox.start(
        new Workload(
            List.of(machine),
            user,
            unit.getProperty("WorkingDirectory"),
            mounts,
            Map.of("PATH", "/usr/bin:/bin"),
            List.of(unit.getProperty("ExecStart").split(" ", -1))));
  }

  private String read(String file) throws IOException {
    return Files.readString(home.resolve(file));
  }
}
