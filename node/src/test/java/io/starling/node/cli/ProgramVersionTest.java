package io.starling.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class ProgramVersionTest {
  private final Properties git = new Properties();

  @Test
  void aBuildWithoutGitHasNoCommit() {
    assertEquals("commit unknown", ProgramVersion.commit(git));
  }

  @Test
  void namesTheCommitAndWhetherTheSourceDifferedFromIt() {
    git.setProperty("git.commit.id.abbrev", "0123abcd");
    git.setProperty("git.dirty", "false");
    assertEquals("commit 0123abcd", ProgramVersion.commit(git));

    git.setProperty("git.dirty", "true");
    assertEquals("commit 0123abcd with local changes", ProgramVersion.commit(git));
  }
}
