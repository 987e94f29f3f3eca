package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.starling.chaos.distribution.Sandbox.Host;
import io.starling.chaos.distribution.Sandbox.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** The services of a Compose file. A key that {@link ComposeService} does not list is an error. */
record ComposeFile(Map<String, ComposeService> services, JsonNode volumes) {
  @JsonIgnoreProperties({
    "image",
    "pull_policy",
    "restart",
    "read_only",
    "cap_drop",
    "security_opt",
    "ulimits"
  })
  record ComposeService(
      List<String> command,
      Map<String, String> environment,
      List<String> ports,
      List<String> volumes,
      List<String> tmpfs,
      List<String> secrets,
      @JsonProperty("stop_grace_period") String stopGracePeriod) {
    int containerPort(int index) {
      return Integer.parseInt(ports.get(index).replaceAll(".*:", ""));
    }
  }

  static ComposeFile parse(String text) {
    ObjectMapper mapper =
        JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();
    // SnakeYAML resolves anchors and merge keys, which Jackson's YAML parser does not.
    JsonNode file = mapper.valueToTree(new Yaml().load(text));
    return new ComposeFile(
        mapper.convertValue(file.required("services"), new TypeReference<>() {}),
        file.required("volumes"));
  }

  /** Creates a service's volumes as Docker would, and starts it. */
  Host start(String name, Sandbox sandbox, Image image) throws Exception {
    ComposeService service = services.get(name);
    assertEquals(List.of("secret", "password"), service.secrets());
    sandbox.createSecrets(name + "-secrets");
    List<String> mounts = new ArrayList<>(List.of(name + "-secrets:/run/secrets:ro"));
    for (String target : service.tmpfs()) {
      sandbox.run("volume", name + target, "0:0", "1777");
      mounts.add(name + target + ":" + target + ":noexec");
    }
    for (String mount : service.volumes()) {
      String[] parts = mount.split(":", 2);
      if (volumes.required(parts[0]).at("/driver_opts/type").asString().equals("tmpfs")) {
        sandbox.run("volume", parts[0], "0:0", "1777");
      } else {
        sandbox.run("volume_from_image", parts[0], parts[1]);
      }
      mounts.add(mount + ":rw");
    }
    Map<String, String> environment = image.environment();
    environment.putAll(service.environment());
    return sandbox.start(
        new Workload(
            List.of(name),
            image.value("USER"),
            image.value("WORKDIR"),
            mounts,
            environment,
            image.command(service.command())));
  }
}
