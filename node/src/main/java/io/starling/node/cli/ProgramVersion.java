package io.starling.node.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints: the release number, the Java it runs on, and the commit. */
final class ProgramVersion implements IVersionProvider {
  @Override
  public String[] getVersion() throws IOException {
    String version =
        Optional.ofNullable(ProgramVersion.class.getPackage().getImplementationVersion())
            .orElse("(not from a jar)");
    Properties git = new Properties();
    try (InputStream file = ProgramVersion.class.getResourceAsStream("git.properties")) {
      if (file != null) {
        git.load(file);
      }
    }
    return new String[] {"starling " + version, "Java " + Runtime.version(), commit(git)};
  }

  /** A build outside a clone records nothing. */
  static String commit(Properties git) {
    boolean modified = Boolean.parseBoolean(git.getProperty("git.dirty"));
    return "commit "
        + git.getProperty("git.commit.id.abbrev", "unknown")
        + (modified ? " with local changes" : "");
  }
}
