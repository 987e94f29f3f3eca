package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** The rules of docs/operate/kubernetes.md that running the pods as processes cannot check. */
final class ManifestTest {
  private final String text;
  private final Manifest manifest;

  ManifestTest() throws IOException {
    text = Files.readString(Path.of("../node/deploy/kubernetes/starling.yaml"));
    manifest = Manifest.parse(text);
  }

  @Test
  void aMisspelledFieldIsAnError() {
    assertThrows(
        UnrecognizedPropertyException.class,
        () -> Manifest.parse(text.replace("periodSeconds", "periodSecond")));
  }

  @Test
  void podsStartAndResolveEachOtherBeforeAnyIsReady() {
    ServiceSpec peers =
        manifest.get(Service.class, manifest.statefulSet().getServiceName()).getSpec();
    assertEquals("None", peers.getClusterIP());
    assertTrue(peers.getPublishNotReadyAddresses());
    assertEquals("Parallel", manifest.statefulSet().getPodManagementPolicy());
    assertFalse(manifest.pod().getEnableServiceLinks());
  }

  @Test
  void everySelectorMatchesThePods() {
    Map<String, String> labels = manifest.statefulSet().getTemplate().getMetadata().getLabels();
    assertEquals(labels, manifest.statefulSet().getSelector().getMatchLabels());
    assertEquals(
        labels,
        manifest
            .get(PodDisruptionBudget.class, "starling")
            .getSpec()
            .getSelector()
            .getMatchLabels());
    for (String name : List.of("starling", "starling-peers", "starling-sentinel")) {
      ServiceSpec service = manifest.get(Service.class, name).getSpec();
      assertEquals(labels, service.getSelector());
      service
          .getPorts()
          .forEach(port -> assertEquals(port.getPort(), manifest.port(port.getTargetPort())));
    }
  }

  @Test
  void aNodeIsToldItsCpuRequest() throws IOException {
    Manifest smaller = Manifest.parse(text.replace("cpu: \"1\"", "cpu: 250m"));
    assertEquals(
        "250m", smaller.environment("starling-0", "127.0.0.1").get(Setting.CPU_REQUEST.variable()));
  }

  @Test
  void podsSpreadOverTheZonesThatTheirNodesAreTold() {
    TopologySpreadConstraint spread = manifest.pod().getTopologySpreadConstraints().getFirst();
    assertEquals(Manifest.ZONE_LABEL, spread.getTopologyKey());
    assertEquals(
        manifest.statefulSet().getTemplate().getMetadata().getLabels(),
        spread.getLabelSelector().getMatchLabels());
    assertEquals(Manifest.zoneOf("starling-0"), setting(Setting.ZONE));
  }

  @Test
  void entriesAndTheHeapFitIntoTheMemoryLimit(@TempDir Path unlimited) throws Exception {
    long entries = SettingText.bytes(setting(Setting.MAXMEMORY));
    long needed =
        entries
            + SettingText.bytes(setting(Setting.RESERVE))
            + SettingText.bytes(HeapChoiceTest.heap(unlimited) + "mb");
    long limit =
        manifest
            .container()
            .getResources()
            .getLimits()
            .get("memory")
            .getNumericalAmount()
            .longValue();
    assertTrue(entries > 0 && needed < limit, entries + " bytes of entries need " + needed);
  }

  private String setting(Setting setting) {
    return manifest
        .environment("starling-0", "127.0.0.1")
        .getOrDefault(setting.variable(), setting.defaultText());
  }
}
