package io.starling.chaos.scenario.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.scenario.clients.Tally.Event;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * An application in another process. It prints a line for each {@link Event}, with its name; any
 * other line is an error. It ends when its input does.
 */
final class ProgramApplication implements Application {
  private final Tally tally;
  private final Process process;
  private final Thread reader;

  ProgramApplication(String library, List<String> command) throws IOException {
    Tally events = new Tally(library);
    Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
    this.tally = events;
    this.process = started;
    this.reader = Thread.ofPlatform().daemon().start(() -> read(started, events));
  }

  private static void read(Process process, Tally tally) {
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String text = line;
        Arrays.stream(Event.values())
            .filter(event -> event.name().equals(text))
            .findAny()
            .ifPresentOrElse(tally::add, () -> tally.addError(text));
      }
    } catch (IOException broken) {
      tally.addError(broken.toString());
    }
  }

  @Override
  public Tally tally() {
    return tally;
  }

  @Override
  public void finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    if (!reader.join(ClientsRun.TIMEOUT) || process.waitFor() != 0) {
      throw new IOException(tally.library() + " did not end in order: " + tally.errors());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
