package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of several JDKs the launchers take. */
final class JdkSearchTest {
  @TempDir private Path home;

  @Test
  void takesTheOldestReleaseThatIsNewEnough() throws Exception {
    assertEquals("25", chosen(17, 21, 25, 27));
    assertEquals("26", chosen(26, 24, 21));
    assertEquals("26", chosen(17, 28, 26, 27));
  }

  @Test
  void namesTheNewestIfAllAreTooOld() throws Exception {
    assertEquals("17", chosen(11, 17, 1));
  }

  @Test
  void takesAnyJdkInJavaHomeThatIsNewEnough() throws Exception {
    jdk(25);
    assertEquals("27", search("JAVA_HOME=" + jdk(27) + " find_jdk"));
    assertEquals("25", search("JAVA_HOME=" + jdk(17) + " find_jdk"));
  }

  private String chosen(int... versions) throws Exception {
    StringBuilder command = new StringBuilder("choose_jdk");
    for (int version : versions) {
      command.append(' ').append(jdk(version));
    }
    return search(command.toString());
  }

  private String search(String command) throws Exception {
    String script = ". \"$0\"; " + command + "; echo \"$jdk_feature\"";
    String library = Path.of("../.mvn/find-jdk.sh").toAbsolutePath().toString();
    return Child.start(home, List.of("env", "HOME=" + home, "sh", "-c", script, library))
        .result()
        .strip();
  }

  /** Returns its folder, relative to the home directory. */
  private String jdk(int version) throws IOException {
    String folder = ".jdks/" + version;
    Path bin = Files.createDirectories(home.resolve(folder).resolve("bin"));
    assertTrue(Files.writeString(bin.resolve("javac"), "").toFile().setExecutable(true));
    Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
    return folder;
  }
}
