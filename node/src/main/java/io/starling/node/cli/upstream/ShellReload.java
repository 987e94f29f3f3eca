package io.starling.node.cli.upstream;

import io.starling.node.cli.ShellCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Runs the operator's reload command, whose error output goes to that of this process. */
record ShellReload(String command, Duration timeout) implements UpstreamFile.Reload {
  @Override
  public void run() throws IOException, InterruptedException {
    int code =
        new ShellCommand(command, timeout)
            .run(Map.of())
            .orElseThrow(() ->
                new IOException(
                    "the reload command timed out after " + timeout.toSeconds() + " s"));
    if (code != 0) {
      throw new IOException("the reload command failed with exit code " + code);
    }
  }
}
