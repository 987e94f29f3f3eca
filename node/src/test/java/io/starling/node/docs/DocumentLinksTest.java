package io.starling.node.docs;

import static io.starling.node.docs.Document.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks references between documents, from documents to code, and from code to documents. */
class DocumentLinksTest {
  private static final List<String> MODULES =
      List.of(
          "storage",
          "antientropy",
          "gossip",
          "forecast",
          "node/engine",
          "node/data",
          "node/control",
          "node/server",
          "node",
          "chaos");

  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:class|interface|enum|record) ([A-Z]\\w*)");
  private static final Pattern TYPE = Pattern.compile("([A-Z][a-z]\\w*)(?:\\.(\\w+))?");
  private static final Pattern PACKAGE =
      Pattern.compile("(" + String.join("|", MODULES) + ")(\\.[a-z]+)+");
  private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md(#[\\w-]+)?");

  @Test
  void everyLinkAndAnchorResolves() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path file : files(".md")) {
      Document document = Document.read(file);
      brokenLinks(document, document.localLinks()).forEach(link -> broken.add(file + ": " + link));
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void findsMissingFilesAndAnchorsButIgnoresCode(@TempDir Path directory) throws IOException {
    String text =
        """
        # The `a-b` flag, again
        [ok](#the-a-b-flag-again) [ok](page.md) [web](https://example.org/x)
        [bad](page.md#comment) ![bad](gone.svg)
        ```sh
        # comment
        [code](ignored.md)
        ```
        """;
    Document page = Document.read(Files.writeString(directory.resolve("page.md"), text));
    assertEquals(List.of("page.md#comment", "gone.svg"), brokenLinks(page, page.localLinks()));
  }

  @Test
  void everyPageCitedInTheSourceExists() throws IOException {
    Document atRoot = Document.read(Path.of("README.md"));
    List<String> broken = new ArrayList<>();
    for (Path file : files(".java")) {
      List<String> cited =
          PAGE.matcher(Files.readString(file)).results().map(match -> match.group()).toList();
      brokenLinks(atRoot, cited).forEach(link -> broken.add(file + ": " + link));
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void everyClassMemberAndPackageCitedInTheDesignExists() throws IOException {
    Map<String, String> sources = sourcesByType();
    List<String> unknown = new ArrayList<>();
    for (Path file : files(".md")) {
      if (file.endsWith("ARCHITECTURE.md") || file.startsWith(ROOT.resolve("docs/design"))) {
        Document.read(file).codeSpans().stream()
            .filter(span -> isUnknownType(span, sources) || isUnknownPackage(span))
            .forEach(span -> unknown.add(file.getFileName() + ": " + span));
      }
    }
    assertEquals(List.of(), unknown);
  }

  private static List<String> brokenLinks(Document from, List<String> links) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
      Path target = from.target(link);
      String[] parts = link.split("#", 2);
      if (!Files.exists(target)
          || (parts.length == 2 && !Document.read(target).anchors().contains(parts[1]))) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static boolean isUnknownType(String span, Map<String, String> sources) {
    Matcher type = TYPE.matcher(span);
    if (!type.matches()) {
      return false;
    }
    String source = sources.get(type.group(1));
    String member = type.group(2);
    return source == null
        || (member != null && !Pattern.compile(" " + member + "(\\(| \\{)").matcher(source).find());
  }

  private static boolean isUnknownPackage(String span) {
    Matcher name = PACKAGE.matcher(span);
    return name.matches()
        && MODULES.stream()
            .map(module -> module + "/src/main/java/io/starling/" + span.replace('.', '/'))
            .noneMatch(directory -> Files.isDirectory(ROOT.resolve(directory)));
  }

  /** For each simple type name, the text of all files that declare such a type. */
  private static Map<String, String> sourcesByType() throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (Path file : files(".java")) {
      String text = Files.readString(file);
      DECLARATION
          .matcher(text)
          .results()
          .forEach(type -> sources.merge(type.group(1), text, String::concat));
    }
    return sources;
  }

  /** The repository's own files, without build output and the data of local clusters. */
  private static List<Path> files(String suffix) throws IOException {
    List<Path> files = new ArrayList<>(find(ROOT, 1, suffix));
    files.addAll(find(ROOT.resolve("docs"), Integer.MAX_VALUE, suffix));
    for (String module : MODULES) {
      files.addAll(find(ROOT.resolve(module), 1, suffix));
      files.addAll(find(ROOT.resolve(module).resolve("src"), Integer.MAX_VALUE, suffix));
    }
    return files;
  }

  private static List<Path> find(Path directory, int depth, String suffix) throws IOException {
    try (Stream<Path> paths = Files.walk(directory, depth)) {
      return paths.filter(path -> path.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
