package io.starling.chaos.distribution;

import java.nio.file.Path;
import java.util.List;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/** The archive that the build has packaged. */
final class Archive {
  private Archive() {}

  static String version() throws Exception {
    return XPathFactory.newInstance()
        .newXPath()
        .evaluate("/*/*[local-name()='version']", new InputSource("../pom.xml"));
  }

  /** Unpacks it into a directory and returns its root. */
  static Path unpack(Path directory) throws Exception {
    String name = "starling-" + version();
    Path file = Path.of("target", name + ".tar.gz").toAbsolutePath();
    Child.start(directory, List.of("tar", "-xpzf", file.toString())).result();
    return directory.resolve(name);
  }
}
