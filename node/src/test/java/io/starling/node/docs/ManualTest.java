package io.starling.node.docs;

import static io.starling.node.docs.Document.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual has a complete index and names releases by number. */
class ManualTest {
  private static final Path DOCS = ROOT.resolve("docs");

  /** Hexadecimal words with a digit and a letter, which rules out numbers and English words. */
  private static final Pattern COMMIT_HASH =
      Pattern.compile("\\b(?=\\w*\\d)(?=\\w*[a-f])[0-9a-f]{7,40}\\b");

  @Test
  void theIndexLinksEveryPage() throws IOException {
    Document index = Document.read(DOCS.resolve("README.md"));
    List<Path> unlisted = new ArrayList<>(pages());
    unlisted.remove(index.path());
    index.localLinks().forEach(link -> unlisted.remove(index.target(link)));
    assertEquals(List.of(), unlisted);
  }

  @Test
  void usersPagesNameCommitsOnlyInTheTableOfReleases() throws IOException {
    List<Path> pages = new ArrayList<>(pages());
    pages.removeIf(page -> page.startsWith(DOCS.resolve("develop")));
    pages.removeIf(page -> page.startsWith(DOCS.resolve("design")));
    pages.add(ROOT.resolve("README.md"));
    List<String> found = new ArrayList<>();
    for (Path page : pages) {
      commitHashes(Document.read(page).prose()).forEach(hash -> found.add(page + ": " + hash));
    }
    Document upgrades = Document.read(DOCS.resolve("operate/upgrades.md"));
    assertEquals(
        upgrades.rows("Release").stream()
            .flatMap(row -> commitHashes(row.get(1)).stream())
            .map(hash -> upgrades.path() + ": " + hash)
            .toList(),
        found);
  }

  @Test
  void findsHashesInTextAndTablesButNotNodeIdsInExamples() {
    String text =
        """
        Release 8ebb6821 defaced 2000000 keys.

        | `49998d2` | 0.3.0 |

        ```sh
        starling drain 3f2a9c01
        ```
        """;
    assertEquals(List.of("8ebb6821", "49998d2"), commitHashes(new Document(DOCS, text).prose()));
  }

  private static List<String> commitHashes(String text) {
    return COMMIT_HASH.matcher(text).results().map(MatchResult::group).toList();
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
    }
  }
}
