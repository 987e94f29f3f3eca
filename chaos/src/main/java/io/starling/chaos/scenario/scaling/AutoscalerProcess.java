package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * {@code starling autoscale} as a child process, with scripts that start and stop one spare node.
 */
final class AutoscalerProcess implements AutoCloseable {
  private static final int EXIT_SECONDS_MAX = 2;

  private final Path directory;
  private final ProcessBuilder builder;
  private Process process;
  private int printedLines;

  /**
   * Starts it.
   *
   * @param prefix put before the command of the spare node
   * @param options further options of {@code starling autoscale}
   */
  AutoscalerProcess(
      Path directory,
      ServerUnderTest contact,
      ServerUnderTest spare,
      List<String> prefix,
      String... options)
      throws IOException {
    this.directory = directory;
    List<String> node = new ArrayList<>(spare.command(/* firstStart= */ true));
    node.addAll(0, prefix);
    int seed = node.indexOf("--seed");
    node.subList(seed, seed + 2).clear();
    Files.writeString(directory.resolve("scripts"), "");
    Files.writeString(
        directory.resolve("start.sh"),
        """
        %s --seed "$AUTOSCALE_SEEDS" --stop-with %d > spare.log 2>&1 &
        echo $! > spare.pid
        echo start >> scripts
        """
            .formatted(
                node.stream().map(AutoscalerProcess::quote).collect(Collectors.joining(" ")),
                ProcessHandle.current().pid()));
    // SIGKILL allows no handover, so only the drain protects the data.
    Files.writeString(
        directory.resolve("stop.sh"),
        """
        echo stop >> scripts
        [ "$AUTOSCALE_ADMIN_PORT" = %d ] && kill -9 "$(cat spare.pid)" && rm spare.pid
        """
            .formatted(StarlingNode.admin(spare).port()));
    List<String> command =
        new ArrayList<>(
            List.of(
                "setpriv",
                "--pdeathsig",
                "KILL",
                OwnProgram.java().toString(),
                "-XX:TieredStopAtLevel=1"));
    command.addAll(OwnProgram.entry());
    command.addAll(
        List.of(
            "autoscale",
            "--admin=" + StarlingNode.admin(contact),
            "--start=sh start.sh",
            "--stop=sh stop.sh"));
    command.addAll(List.of(options));
    builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(directory.resolve("autoscale.log").toFile()));
    process = builder.start();
  }

  private static String quote(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  void killAndRestart() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    process = builder.start();
  }

  List<String> scriptsRun() throws IOException {
    return Files.readAllLines(directory.resolve("scripts"));
  }

  List<String> log() throws IOException {
    return Files.readAllLines(directory.resolve("autoscale.log"));
  }

  void printNewLines(PrintWriter out) throws IOException {
    List<String> lines = log();
    lines.stream().skip(printedLines).forEach(line -> out.println("  " + line));
    printedLines = lines.size();
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    Path pid = directory.resolve("spare.pid");
    if (Files.exists(pid)) {
      ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
          .filter(ProcessHandle::destroyForcibly)
          .ifPresent(spare ->
              spare.onExit().completeOnTimeout(spare, EXIT_SECONDS_MAX, TimeUnit.SECONDS).join());
    }
  }
}
