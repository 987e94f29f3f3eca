package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines, environment, mounts and probes of the archive's deployment files. */
@EnabledIfEnvironmentVariable(named = "STARLING_THIRD_PARTY_TESTS", matches = "1")
final class DeploymentIT {
  private static final int ADMIN_PORT = 9379;

  @TempDir private static Path layers;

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
    Image image = image();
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
    assertActionsNeedTheSecret(hosts.getFirst());
    // In this mode the JVM exits unless it can use the cache.
    exec(hosts.getFirst(), "env", "STARLING_JAVA_OPTS=-XX:AOTMode=on", "starling", "--version");
    String mapped = exec(hosts.getFirst(), "cat", "/proc/1/maps");
    assertTrue(mapped.contains(".aot"), "the node runs without the start-up cache");
    Child write = sandbox.exec(hosts.getFirst(), List.of("touch", "/file"));
    assertTrue(!write.succeeds() && write.output().contains("Read-only"), write.output());
    sandbox.stop(hosts, Duration.parse("PT" + first.stopGracePeriod()));
  }

  @Test
  void theStatefulSetKeepsWritesThroughARollingUpdateAndAFullRestart() throws Exception {
    Manifest manifest = Manifest.parse(read("node/deploy/kubernetes/starling.yaml"));
    Pods pods = pods(manifest);
    List<Integer> ports =
        manifest.get(Service.class, "starling").getSpec().getPorts().stream()
            .map(port -> manifest.port(port.getTargetPort()))
            .toList();
    sandbox.createSecrets("starling");
    startAll(pods);
    ClusterChecks.awaitReplicated(sandbox, hosts, ADMIN_PORT);
    assertActionsNeedTheSecret(hosts.getFirst());
    assertAdminAnswersUnderItsNames(hosts.getFirst());
    assertEquals("", exec(hosts.getFirst(), "find", "/data", "-mindepth", "1", "-perm", "/o=rwx"));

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
    ClusterChecks.awaitReplicated(sandbox, hosts, ADMIN_PORT);
    for (int port : ports) {
      for (int ordinal = 0; ordinal < hosts.size(); ordinal++) {
        assertEquals("value", sandbox.redis(hosts.get(ordinal), port, "GET", "without-" + ordinal));
      }
    }
  }

  @Test
  void oneCertificateServesAllPodsAtAnyAddress(@TempDir Path directory) throws Exception {
    Manifest manifest = Manifest.parse(read("node/deploy/kubernetes-tls/starling.yaml"));
    Pods pods = pods(manifest);
    sandbox.createSecrets("starling");
    createCertificate(directory);
    startAll(pods);
    pods.delete(List.of(hosts.removeLast()));
    hosts.add(pods.start(2));
    pods.await(hosts.getLast(), manifest.container().getReadinessProbe());

    Host first = hosts.getFirst();
    // It contacts every node at its advertised host, and checks the certificate against that.
    exec(first, "starling", "hotkeys");
    String status = exec(first, "starling", "status", "--json");
    assertTrue(status.contains(Manifest.zoneOf("starling-2")), status);

    String redis =
        "REDISCLI_AUTH=$(cat $STARLING_PASSWORD_FILE) redis-cli --tls --cacert $STARLING_ADMIN_CA -p 7379 ";
    assertEquals("OK", exec(first, "sh", "-c", redis + "-c SET key value"));
    for (String node : exec(first, "sh", "-c", redis + "CLUSTER NODES").lines().toList()) {
      String address = node.split("[ @]", -1)[1];
      String verify = " -verify_return_error -verify_hostname " + address.replaceAll(":.*", "");
      String connect = "openssl s_client -CAfile $STARLING_ADMIN_CA -connect " + address;
      exec(first, "sh", "-c", connect + verify + " </dev/null");
    }

    assertEquals(
        "sentinel",
        exec(first, "sh", "-c", redis.replace("7379", "26379") + "ROLE")
            .lines()
            .findFirst()
            .orElse(""));
    assertTheBackupJobKeepsTheNewestFiles(first);

    // KEDA's hook acts from the fourth pod on.
    List<String> asFourth = List.of("env", "HOSTNAME=starling-3");
    Lifecycle hooks =
        Manifest.parse(read("node/deploy/keda/starling.yaml")).container().getLifecycle();
    Child drain =
        sandbox.exec(first, Child.concat(asFourth, hooks.getPreStop().getExec().getCommand()));
    assertTrue(!drain.succeeds() && drain.output().contains("--force"), drain.output());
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

  /**
   * The job's command runs in a pod, which has its mounts, with that pod in place of the Service.
   */
  private void assertTheBackupJobKeepsTheNewestFiles(Host pod) throws Exception {
    Container job =
        Manifest.parse(read("node/deploy/kubernetes-tls/backup.yaml"))
            .get(CronJob.class, "starling-backup")
            .getSpec()
            .getJobTemplate()
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst();
    exec(pod, "sh", "-c", "for day in 1 2 3 4 5 6 7; do touch /tmp/starling-2000010$day.lz4; done");
    List<String> environment =
        List.of("env", "BACKUP_DIRECTORY=/tmp", "BACKUP_HOST=" + pod.workload().names().getLast());
    sandbox.exec(pod, Child.concat(environment, job.getCommand())).result();
    List<String> files = exec(pod, "sh", "-c", "ls /tmp/*.lz4").lines().toList();
    assertEquals("/tmp/starling-20000102.lz4", files.getFirst());
    assertEquals(7, files.size());
    String age =
        exec(
            pod,
            "sh",
            "-c",
            "curl -s --cacert $STARLING_ADMIN_CA https://$STARLING_ADMIN/metrics | grep ^starling_backup_age");
    assertTrue(age.matches("starling_backup_age_seconds [0-9.]+"), age);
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
  }

  private Image image() throws Exception {
    return new Image(sandbox, home, layers.resolve("installation.tar"));
  }

  private Pods pods(Manifest manifest) throws Exception {
    return new Pods(sandbox, image(), manifest);
  }

  /** A command in the container finds the secret by itself. */
  private void assertActionsNeedTheSecret(Host host) throws Exception {
    assertEquals("401", localStatus(host, "/api/hotkeys", "--json", "{}"));
    exec(host, "starling", "hotkeys");
  }

  private void assertAdminAnswersUnderItsNames(Host pod) throws Exception {
    // The first is the bare host name, which other pods cannot resolve.
    for (String name : pod.workload().names().stream().skip(1).toList()) {
      assertEquals("200", localStatus(pod, "/api/status", "-H", "Host: " + name), name);
    }
  }

  private String localStatus(Host host, String path, String... options) throws Exception {
    String url = "http://127.0.0.1:" + ADMIN_PORT + path;
    List<String> curl = List.of("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", url);
    return sandbox.exec(host, Child.concat(curl, List.of(options))).result();
  }

  /** Creates the TLS Secret with the names that the manual gives. */
  private void createCertificate(Path directory) throws Exception {
    Matcher names =
        Pattern.compile("subjectAltName=[^'\"]+").matcher(read("docs/operate/kubernetes.md"));
    assertTrue(names.find());
    String request =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=starling -keyout tls.key -out tls.crt -addext ";
    String command = request + names.group().replace("$namespace", Manifest.NAMESPACE);
    Child.start(directory, List.of(command.split(" ", -1))).result();
    sandbox.run("volume", "starling-tls", "0:0", "755");
    for (String name : List.of("tls.key", "tls.crt", "ca.crt")) {
      String text = Files.readString(directory.resolve(name.replace("ca.", "tls.")));
      sandbox.run("write", "volumes/starling-tls/" + name, text);
    }
  }

  private String exec(Host host, String... command) throws Exception {
    return sandbox.exec(host, List.of(command)).result();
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
            Map.of("PATH", "/usr/bin:/bin", "STARLING_JAVA_OPTS", Pods.SHORT_LIVED),
            List.of(unit.getProperty("ExecStart").split(" ", -1))));
  }

  private String read(String file) throws IOException {
    return Files.readString(home.resolve(file));
  }
}
