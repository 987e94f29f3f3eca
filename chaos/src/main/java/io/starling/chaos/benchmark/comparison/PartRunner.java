package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.report.Readme;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs parts and publishes each result at once, so that a failure loses no other part's. */
final class PartRunner {
  private final PrintWriter out;
  private final PrintWriter progress;
  private final @Nullable Path page;
  private boolean failed;

  /**
   * @param page a Markdown file whose tables are replaced; null for none
   */
  PartRunner(PrintWriter out, PrintWriter progress, @Nullable Path page) {
    this.out = out;
    this.progress = progress;
    this.page = page;
  }

  void run(String name, Part part, Stage stage, String environment) throws InterruptedException {
    progress.println("== " + name);
    long begin = System.nanoTime();
    try {
      String figures = part.run(stage).strip() + "\n\n" + environment;
      out.println(figures);
      out.flush();
      write(name, figures);
    } catch (IOException | RuntimeException e) {
      fail(name, e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
    }
    progress.printf(
        "== %s took %d s%n", name, Duration.ofNanos(System.nanoTime() - begin).toSeconds());
  }

  void fail(String name, String reason) {
    failed = true;
    progress.println(name + " failed: " + reason);
  }

  int exitCode() {
    return failed ? 1 : 0;
  }

  private void write(String name, String figures) throws IOException {
    if (page == null) {
      return;
    }
    String table = name + "-table";
    if (Readme.has(page, table)) {
      Readme.replace(page, table, figures);
    } else {
      progress.println(page + " has no markers for " + table + ", so it was only printed");
    }
  }
}
