package io.starling.chaos.harness.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One server as a process of this machine, as a rule in a process group of its own, so that a
 * signal reaches all that it started. Its output goes to a file beside its data, appended over
 * restarts.
 */
public final class ServerProcess implements AutoCloseable {
  /** Has a command end with this program, however that does: killed, or for want of memory. */
  static final List<String> DIES_WITH_THIS = List.of("setpriv", "--pdeathsig", "KILL");

  private static final Duration DEATH_TIMEOUT = Duration.ofSeconds(10);

  private final ServerUnderTest server;
  private final List<String> prefix;
  private final Path log;
  private final Machine machine;
  private final Runnable killAtExit = this::kill;
  private @Nullable Process process;
  private boolean ranBefore;

  /** A server in the machine's own network. */
  public ServerProcess(ServerUnderTest server) {
    this(server, List.of());
  }

  /**
   * @param prefix put before the command; empty, or how to enter a network namespace
   */
  ServerProcess(ServerUnderTest server, List<String> prefix) {
    this.server = server;
    this.prefix = List.copyOf(prefix);
    this.log = server.data().resolveSibling(server.name() + ".log");
    this.machine = new Machine(server.data().resolveSibling(server.name()));
  }

  public ServerUnderTest server() {
    return server;
  }

  /** A process for another server in the same network namespace; not started yet. */
  public ServerProcess beside(ServerUnderTest other) {
    return new ServerProcess(other, prefix);
  }

  /** Where its output goes. */
  public Path log() {
    return log;
  }

  /**
   * Starts it on its data directory; does not wait until it answers. It ends when the calling
   * thread does.
   */
  public void start() throws IOException {
    if (isRunning()) {
      throw new IllegalStateException(server.name() + " is already running");
    }
    Files.createDirectories(server.data());
    List<String> command = new ArrayList<>(prefix);
    if (server.hasOwnSession()) {
      command.add("setsid");
    }
    command.addAll(machine.prefix());
    command.addAll(DIES_WITH_THIS);
    command.addAll(server.command(!ranBefore));
    process =
        AtExit.begin(
            killAtExit,
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile())));
    ranBefore = true;
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** What it takes for the machine that it runs on. */
  public Machine machine() {
    return machine;
  }

  /** SIGKILL, at once; does not wait until it is dead. {@link #kill} does, and should follow. */
  public void strike() {
    if (process != null) {
      process.destroyForcibly();
    }
  }

  /** The process that runs, or ran last. */
  public long pid() {
    if (process == null) {
      throw new IllegalStateException(server.name() + " was never started");
    }
    return process.pid();
  }

  /** SIGKILL; returns when it is dead. Does nothing if it does not run. */
  public void kill() {
    Process victim = process;
    if (victim == null) {
      return;
    }
    victim.destroyForcibly();
    killGroup(victim);
    try {
      if (!victim.waitFor(DEATH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException(server.name() + " survived SIGKILL");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * SIGTERM.
   *
   * @return whether it ended by itself in time
   */
  public boolean terminate(Duration timeout) throws InterruptedException {
    signal("TERM");
    return awaitEnd(timeout);
  }

  /** Whether it ends by itself in time, or has ended. */
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    Process running = process;
    return running == null || running.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** SIGSTOP: it stands still, its connections stay. */
  public void pause() {
    signal("STOP");
  }

  /** SIGCONT. */
  public void resume() {
    signal("CONT");
  }

  /**
   * Tells the virtual machine of a Java server to do something, and waits until it has.
   *
   * @param command of jcmd(1)
   * @throws IOException if it cannot, or takes more than ten seconds
   */
  public void tellJvm(String... command) throws IOException {
    String jcmd = OwnProgram.java().resolveSibling("jcmd").toString();
    List<String> line = new ArrayList<>(List.of(jcmd, Long.toString(pid())));
    line.addAll(List.of(command));
    String _ = HostCommand.run(line.toArray(String[]::new));
  }

  /** Deletes its data. Only while it does not run. The directory stays: it may be a disk. */
  public void wipe() throws IOException {
    if (isRunning()) {
      throw new IllegalStateException(server.name() + " is still running");
    }
    Directories.empty(server.data());
  }

  /**
   * @throws IOException if it does not run
   */
  public ProcessUsage usage() throws IOException {
    if (process == null) {
      throw new IOException(server.name() + " was never started");
    }
    return ProcessUsage.of(process.pid());
  }

  /**
   * What its data takes on disk.
   *
   * @throws IOException if nobody can tell
   */
  public long diskBytes() throws IOException {
    // It may delete a file meanwhile: that is told, and changes nothing.
    String sum =
        HostCommand.end(
                HostCommand.TIMEOUT,
                "du",
                "--summarize",
                "--block-size=1",
                server.data().toString())
            .lastLine();
    try {
      return Long.parseLong(sum.split("\\s", 2)[0]);
    } catch (NumberFormatException refused) {
      throw new IOException("unexpected output from du: " + sum, refused);
    }
  }

  /** The last lines of its output, for a report of a failure. */
  public String logTail(int lines) {
    try {
      List<String> all = Files.readString(log, StandardCharsets.ISO_8859_1).lines().toList();
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException unreadable) {
      return "(no log: " + unreadable.getMessage() + ")";
    }
  }

  /** Kills it, if it runs. The data stays. */
  @Override
  public void close() {
    kill();
    AtExit.remove(killAtExit);
  }

  /** What the process has started dies with it; one that was just started has no group yet. */
  private static void killGroup(Process victim) {
    try {
      HostCommand.run("kill", "-KILL", "--", "-" + victim.pid());
    } catch (IOException noGroup) {
      // It was alone.
    }
  }

  private void signal(String name) {
    if (process == null || !process.isAlive()) {
      return;
    }
    try {
      HostCommand.run(
          "kill", "-" + name, "--", (server.hasOwnSession() ? "-" : "") + process.pid());
    } catch (IOException gone) {
      if (process.isAlive()) {
        throw new IllegalStateException("could not signal " + server.name(), gone);
      }
    }
  }
}
