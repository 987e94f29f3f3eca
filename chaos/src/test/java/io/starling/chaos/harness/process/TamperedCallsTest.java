package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class TamperedCallsTest {
  /** Syncs a file for each line that it is told, and says how that ended. */
  private static final String SYNCER =
      "while read -r line; do sync --data \"$0\" 2> /dev/null; echo $?; done";

  @Test
  void failAsTheyAreToldAndNoLonger(@TempDir Path directory) throws Exception {
    TamperedCalls.obstacle().ifPresent(why -> assumeTrue(false, why));
    Process syncer = new ProcessBuilder("sh", "-c", SYNCER, directory.toString()).start();
    try (BufferedReader answers = syncer.inputReader()) {
      assertEquals("0", ask(syncer, answers));
      TamperedCalls failing =
          TamperedCalls.ofProcess(syncer.pid(), TamperedCalls.SYNCS, "error=EIO");
      assertEquals("1", ask(syncer, answers));
      failing.close();
      assertEquals("0", ask(syncer, answers));
    } finally {
      syncer.destroyForcibly();
    }
  }

  private static String ask(Process syncer, BufferedReader answers) throws IOException {
    syncer.getOutputStream().write('\n');
    syncer.getOutputStream().flush();
    return answers.readLine();
  }

  @Test
  void areRefusedOfAProcessThatIsNotThere() {
    TamperedCalls.obstacle().ifPresent(why -> assumeTrue(false, why));
    assertThrows(
        IOException.class, () -> TamperedCalls.ofProcess(Integer.MAX_VALUE, "read", "error=EIO"));
  }
}
