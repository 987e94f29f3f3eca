package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Which state of the source a program is, for results that are kept beside it. */
public final class SourceCommit {
  private SourceCommit() {}

  /**
   * The last change of the source before the program was built from it. What was not committed then
   * has no name.
   *
   * @param program a jar
   * @return its short hash
   * @throws IOException if the working directory is no clone of the source
   */
  public static String of(Path program) throws IOException {
    long builtAt = Files.getLastModifiedTime(program).to(TimeUnit.SECONDS);
    return HostCommand.run(
            "git", "log", "-1", "--format=%h", "--until=" + builtAt, "--", ":(glob)**/src/main/**")
        .strip();
  }
}
