package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.starling.chaos.distribution.Sandbox.Host;
import io.starling.chaos.distribution.Sandbox.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Starts, probes and stops the pods of a manifest in a sandbox, as the kubelet would. */
record Pods(Sandbox sandbox, Image image, Manifest manifest) {
  /** For processes that live for seconds, the optimizing compiler costs more than it saves. */
  static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";

  /** Starts a new pod: it has a new address and keeps only its claimed volumes. */
  Host start(int ordinal) throws Exception {
    String name = "starling-" + ordinal;
    Container container = manifest.container();
    assertEquals(List.of(), container.getCommand());
    Map<String, String> environment = image.environment();
    environment.putAll(manifest.environment(name, sandbox.nextAddress()));
    environment.put("HOSTNAME", name);
    environment.put("STARLING_JAVA_OPTS", SHORT_LIVED);
    List<String> mounts = new ArrayList<>();
    for (VolumeMount mount : container.getVolumeMounts()) {
      String options = Objects.requireNonNullElse(mount.getReadOnly(), false) ? "ro" : "rw";
      mounts.add(String.join(":", volume(name, mount.getName()), mount.getMountPath(), options));
    }
    PodSecurityContext security = manifest.pod().getSecurityContext();
    String inService = name + "." + manifest.statefulSet().getServiceName();
    return sandbox.start(
        new Workload(
            List.of(name, inService, inService + "." + Manifest.NAMESPACE + ".svc"),
            security.getRunAsUser() + ":" + security.getRunAsGroup(),
            image.value("WORKDIR"),
            mounts,
            environment,
            image.command(container.getArgs())));
  }

  boolean passes(Host pod, Probe probe) throws Exception {
    HTTPGetAction get = probe.getHttpGet();
    String scheme = Objects.requireNonNullElse(get.getScheme(), "HTTP");
    return sandbox.get(scheme, pod, manifest.port(get.getPort()), get.getPath()).succeeds();
  }

  void await(Host pod, Probe probe) throws Exception {
    pod.child().await(probe.getHttpGet().getPath(), () -> passes(pod, probe));
  }

  /** Runs the preStop hooks and sends SIGTERM. Both count against the grace period. */
  void delete(List<Host> pods) throws Exception {
    long begin = System.nanoTime();
    List<Child> hooks = new ArrayList<>();
    for (Host pod : pods) {
      hooks.add(
          sandbox.exec(
              pod, manifest.container().getLifecycle().getPreStop().getExec().getCommand()));
    }
    for (Child hook : hooks) {
      hook.result();
    }
    Duration grace = Duration.ofSeconds(manifest.pod().getTerminationGracePeriodSeconds());
    sandbox.stop(pods, grace.minusNanos(System.nanoTime() - begin));
  }

  private String volume(String pod, String name) throws Exception {
    if (manifest.statefulSet().getVolumeClaimTemplates().stream()
        .anyMatch(claim -> claim.getMetadata().getName().equals(name))) {
      return groupWritable(name + "-" + pod);
    }
    Volume volume =
        manifest.pod().getVolumes().stream()
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return volume.getEmptyDir() == null
        ? volume.getSecret().getSecretName()
        : groupWritable(name + "-" + sandbox.nextAddress());
  }

  private String groupWritable(String volume) throws Exception {
    sandbox.run("volume", volume, "0:" + manifest.pod().getSecurityContext().getFsGroup(), "2775");
    return volume;
  }
}
