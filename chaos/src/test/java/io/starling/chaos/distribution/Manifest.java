package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A Kubernetes manifest, parsed into the API's model classes. Unknown and duplicate fields are
 * errors.
 */
record Manifest(List<HasMetadata> resources) {
  static final String NAMESPACE = "default";
  static final String ZONE_LABEL = "topology.kubernetes.io/zone";

  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Map.of(
          "v1/Service",
          Service.class,
          "apps/v1/StatefulSet",
          StatefulSet.class,
          "policy/v1/PodDisruptionBudget",
          PodDisruptionBudget.class,
          "batch/v1/CronJob",
          CronJob.class,
          "v1/PersistentVolumeClaim",
          PersistentVolumeClaim.class);

  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                // The model classes would collect unknown fields in a map.
                @Override
                public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
                  return false;
                }
              })
          .build();

  /** Leaves out the custom resources of KEDA, which have no model classes here. */
  static Manifest parse(String text) throws IOException {
    List<HasMetadata> resources = new ArrayList<>();
    for (JsonNode document : YAML.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll()) {
      String kind = document.path("apiVersion").asString() + "/" + document.path("kind").asString();
      if (!kind.startsWith("keda.sh/")) {
        resources.add(YAML.treeToValue(document, Objects.requireNonNull(KINDS.get(kind), kind)));
      }
    }
    return new Manifest(resources);
  }

  <T extends HasMetadata> T get(Class<T> kind, String name) {
    return resources.stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .filter(resource -> resource.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  StatefulSetSpec statefulSet() {
    return get(StatefulSet.class, "starling").getSpec();
  }

  PodSpec pod() {
    return statefulSet().getTemplate().getSpec();
  }

  Container container() {
    return pod().getContainers().getFirst();
  }

  /** The number of a named container port. */
  int port(IntOrString name) {
    return container().getPorts().stream()
        .filter(port -> port.getName().equals(name.getStrVal()))
        .findFirst()
        .orElseThrow()
        .getContainerPort();
  }

  /** The zone of the machine that runs a pod. */
  static String zoneOf(String pod) {
    return "zone-of-" + pod;
  }

  /** The container's variables, resolved in order as the kubelet does. */
  Map<String, String> environment(String pod, String podAddress) {
    Map<String, String> resolved = new LinkedHashMap<>();
    for (EnvVar variable : container().getEnv()) {
      resolved.put(
          variable.getName(),
          variable.getValueFrom() == null
              ? Pattern.compile("\\$\\((\\w+)\\)")
                  .matcher(variable.getValue())
                  .replaceAll(reference -> resolved.get(reference.group(1)))
              : downwardValue(variable.getValueFrom(), pod, podAddress));
    }
    return resolved;
  }

  private String downwardValue(EnvVarSource source, String pod, String podAddress) {
    if (source.getFieldRef() != null) {
      String path = source.getFieldRef().getFieldPath();
      return switch (path) {
        case "status.podIP" -> podAddress;
        case "metadata.name" -> pod;
        case "metadata.namespace" -> NAMESPACE;
        case "metadata.labels['" + ZONE_LABEL + "']" -> zoneOf(pod);
        default -> throw new AssertionError("unsupported field: " + path);
      };
    }
    assertEquals("requests.cpu", source.getResourceFieldRef().getResource());
    return Objects.requireNonNull(container().getResources().getRequests().get("cpu"))
        .getNumericalAmount()
        .divide(
            source.getResourceFieldRef().getDivisor().getNumericalAmount(), 0, RoundingMode.CEILING)
        .toString();
  }
}
