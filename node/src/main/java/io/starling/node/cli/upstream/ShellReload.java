package io.starling.node.cli.upstream;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the operator's reload command, whose error output goes to that of this process. */
record ShellReload(String command, Duration timeout) implements UpstreamFile.Reload {
  @Override
  public void run() throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder("sh", "-c", command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    try {
      shell.getOutputStream().close();
      if (!shell.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("the reload command timed out after " + timeout.toSeconds() + " s");
      }
      if (shell.exitValue() != 0) {
        throw new IOException("the reload command failed with exit code " + shell.exitValue());
      }
    } finally {
      if (shell.isAlive()) {
        List<ProcessHandle> children = shell.descendants().toList();
        shell.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }
}
