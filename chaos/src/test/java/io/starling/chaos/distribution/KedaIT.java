package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Service;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SecretRefusedException;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.ShellCommand;
import io.starling.node.cli.operate.OneCluster;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.jr.ob.JSON;

/** Runs the trigger's request and the hook of the KEDA example against two nodes, without KEDA. */
final class KedaIT {
  private static final Path EXAMPLE = Path.of("../node/deploy/keda/starling.yaml");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final YAMLMapper YAML = new YAMLMapper();

  private static final String POD = "starling-3";
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @TempDir private Path directory;

  @Test
  void theTriggerReadsTheAdviceAndAPodIsDrainedUntilItRestarts() throws Exception {
    assumeTrue("1".equals(System.getenv("STARLING_THIRD_PARTY_TESTS")), "needs curl");
    Manifest manifest = Manifest.parse(Files.readString(EXAMPLE));
    Map<String, String> pod = manifest.environment(POD, "127.0.0.1");
    Lifecycle hooks = manifest.container().getLifecycle();
    assertEquals("always", pod.get(Setting.ADMIN_AUTH.variable()));
    assertTrue(pod.containsKey(Setting.SECRET_FILE.variable()));
    StarlingNode.Program program =
        new StarlingNode.Program(
            OwnProgram.java(),
            OwnProgram.entry(),
            OwnProgram.jvmOptions(),
            SECRET,
            List.of(
                "--replicas=1",
                "--segments=4",
                "--warm-up=0s",
                "--admin-auth=always",
                "--keep-drain=" + pod.get(Setting.KEEP_DRAIN.variable())),
            OwnProgram.entry(),
            /* ownSessions= */ false);
    Path launcher =
        Files.writeString(
            directory.resolve("starling"),
            "#!/bin/sh\nexec '"
                + OwnProgram.java()
                + "' "
                + Pods.SHORT_LIVED
                + " '"
                + String.join("' '", OwnProgram.entry())
                + "' \"$@\"\n");
    assertTrue(launcher.toFile().setExecutable(true));
    try (ClusterUnderTest cluster =
        ClusterUnderTest.start(
            StarlingNode.servers(program, List.of("127.0.0.1", "127.0.0.1"), directory),
            ClusterUnderTest.Formation.BY_ITSELF,
            null,
            TIMEOUT)) {
      Address address = StarlingNode.admin(cluster.members().getFirst().server());
      AdminClient node = new AdminClient(new HostAndPort(address.host(), address.port()));
      assertTrue(self(node).copies() > 0);
      assertThrows(SecretRefusedException.class, () -> node.act("drain", Map.of(), null));
      runHook(hooks.getPreStop(), node);
      assertEquals(NodeHealth.DRAINED, self(node).health());
      // The kubelet would publish the pod's address only after such a hook.
      assertNull(hooks.getPostStart());
      ServerProcess drained = cluster.members().getFirst();
      assertTrue(drained.terminate(TIMEOUT));
      drained.start();
      cluster.awaitReady(TIMEOUT);
      assertTrue(Poll.until(TIMEOUT, () -> self(node).health() == NodeHealth.ALIVE));
      checkTrigger(StarlingNode.admin(cluster.members().getLast().server()));
    }
  }

  private void checkTrigger(Address newNode) throws Exception {
    List<JsonNode> documents =
        YAML.readerFor(JsonNode.class).<JsonNode>readValues(Files.readString(EXAMPLE)).readAll();
    JsonNode trigger = documents.getLast().at("/spec/triggers/0/metadata");
    URI url = URI.create(trigger.get("url").asString());
    Service service =
        Manifest.parse(Files.readString(EXAMPLE))
            .get(Service.class, url.getHost().split("\\.", 2)[0]);
    assertEquals(service.getSpec().getPorts().getFirst().getPort(), url.getPort());
    // The request names the Service, as KEDA's does. The node does not need to know that name.
    String target = "::" + newNode.host() + ":" + newNode.port();
    List<String> curl =
        List.of("curl", "-q", "-fsS", "--noproxy", "*", "--connect-to", target, url.toString());
    String advice = Child.start(directory, curl).result();
    assertEquals(2, JSON.std.mapFrom(advice).get(trigger.get("valueLocation").asString()), advice);
  }

  private void runHook(LifecycleHandler hook, AdminClient node) throws Exception {
    String script = hook.getExec().getCommand().getLast();
    Path secret = Files.writeString(directory.resolve("mounted.secret"), SECRET + "\r\n");
    assertEquals(
        OptionalInt.of(0),
        new ShellCommand(script, TIMEOUT)
            .run(
                Map.of(
                    "HOSTNAME",
                    POD,
                    Setting.SECRET_FILE.variable(),
                    secret.toString(),
                    "STARLING_ADMIN_PORT",
                    Integer.toString(node.address().port()),
                    "PATH",
                    directory + ":" + System.getenv("PATH"))));
  }

  private static NodeReport self(AdminClient node) throws Exception {
    StatusReport status = node.status(false);
    return OneCluster.node(status, status.nodeId());
  }
}
