package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.ObjectMapper;

/**
 * The Dockerfile, applied to a sandbox. An instruction that this class does not know fails the
 * test.
 */
final class Image {
  /** What the base image sets. */
  private static final Map<String, String> BASE_ENVIRONMENT =
      Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", "/opt/java/openjdk");

  private final Map<String, String> environment = new TreeMap<>(BASE_ENVIRONMENT);
  private final Map<String, String> metadata = new TreeMap<>();

  private static final String CREATE_CACHE = "starling create-cache";

  /**
   * @param layer keeps the installation with its start-up cache, which takes a minute to create
   */
  Image(Sandbox sandbox, Path context, Path layer) throws Exception {
    String text =
        Files.readString(context.resolve("node/deploy/docker/Dockerfile")).replace("\\\n", "");
    for (String line : text.lines().filter(each -> !each.matches("(#.*)?")).toList()) {
      String[] parts = line.split(" ", 2);
      String[] operands = parts[1].split("[ =]", 2);
      switch (parts[0]) {
        case "COPY" -> sandbox.run("copy", context.resolve(operands[0]).toString(), operands[1]);
        case "ENV" ->
            environment.put(operands[0], operands[1].replace("$PATH", environment.get("PATH")));
        case "RUN" -> {
          boolean createsCache = parts[1].startsWith(CREATE_CACHE);
          if (createsCache && Files.exists(layer)) {
            sandbox.run("load_layer", layer.toString());
          } else if (!operands[0].equals("apt-get")) { // The sandbox uses this machine's packages.
            sandbox.run("build", environment.get("PATH"), environment.get("JAVA_HOME"), parts[1]);
            if (createsCache) {
              sandbox.run("save_layer", layer.toString());
            }
          }
        }
        case "FROM", "USER", "WORKDIR", "VOLUME", "EXPOSE", "HEALTHCHECK", "ENTRYPOINT", "CMD" ->
            metadata.put(parts[0], parts[1]);
        default -> fail("unsupported instruction: " + line);
      }
    }
  }

  /** A copy that the caller may add to. */
  Map<String, String> environment() {
    return new TreeMap<>(environment);
  }

  String value(String instruction) {
    return metadata.get(instruction);
  }

  /** The words of an instruction in exec form. */
  List<String> words(String instruction) throws IOException {
    String value = value(instruction);
    return List.of(
        new ObjectMapper().readValue(value.substring(value.indexOf('[')), String[].class));
  }

  List<String> command(List<String> arguments) throws IOException {
    return Child.concat(words("ENTRYPOINT"), arguments.isEmpty() ? words("CMD") : arguments);
  }
}
