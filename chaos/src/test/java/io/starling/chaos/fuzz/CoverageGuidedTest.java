package io.starling.chaos.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.transport.PeerPortFuzz;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jazzer on each target for some seconds: the same command runs it for hours. */
class CoverageGuidedTest {
  private static final int SECONDS = 10;

  /** Instrumenting the classes of the peer messages can take minutes on a busy machine. */
  private static final int SECONDS_MAX = 400;

  @TempDir Path directory;

  @Tag("long")
  @ParameterizedTest
  @ValueSource(classes = {RequestDecoderFuzz.class, PeerMessageFuzz.class, PeerPortFuzz.class})
  void findsNothingInSomeSeconds(Class<?> target) throws IOException, InterruptedException {
    Path inputs = Files.createDirectory(directory.resolve("inputs"));
    PeerMessageSeeds.main(new String[] {inputs.toString()});
    Path log = directory.resolve("log");
    Process jazzer =
        new ProcessBuilder(command(target, inputs))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.to(log.toFile()))
            .start();
    boolean ended = jazzer.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    jazzer.destroyForcibly().waitFor();
    String told = Files.readString(log);
    assertTrue(ended, told);
    assertEquals(0, jazzer.exitValue(), told);
    assertTrue(told.contains("Done "), told);
  }

  private static List<String> command(Class<?> target, Path inputs) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+EnableDynamicAgentLoading");
    // Most of the time goes into instrumenting classes, once each.
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.add("-cp");
    command.add(
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
    command.add("com.code_intelligence.jazzer.Jazzer");
    command.add("--target_class=" + target.getName());
    command.add("--instrumentation_includes=io.starling.**");
    if (target == PeerMessageFuzz.class) {
      // With the hooks that trace comparisons, its thousand classes take minutes to instrument.
      command.add("--trace=cov");
    }
    command.add("-max_total_time=" + SECONDS);
    command.add(inputs.toString());
    return command;
  }
}
