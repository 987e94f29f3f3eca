package io.starling.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class SecretOptionTest {
  private static final String FIRST = "the-secret-of-december";
  private static final String SECOND = "the-secret-of-january";

  @Test
  void aRunningCommandFollowsOnlyAFileThatHoldsOneWholeSecret(@TempDir Path directory)
      throws Exception {
    Path file = Files.writeString(directory.resolve("secret"), FIRST);
    var secret =
        CommandLine.populateCommand(new SecretOption(), "--secret-file=" + file).following();
    for (String text :
        List.of("# production, see the runbook\n" + FIRST, "", "short", FIRST.substring(0, 18))) {
      Files.writeString(file, text);
      assertEquals(FIRST, secret.get(), text);
    }
    Files.writeString(file, SECOND + "\r\n");
    assertEquals(SECOND, secret.get());
  }
}
