package io.starling.node.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** A Markdown file of the repository. */
public record Document(Path path, String text) {
  static final Path ROOT = Repository.ROOT;

  /** Reads a file; a relative path starts at the repository root. */
  public static Document read(Path path) throws IOException {
    Path absolute = ROOT.resolve(path).normalize();
    return new Document(absolute, Files.readString(absolute));
  }

  /** The body rows of all tables whose first column has this title, without code marks. */
  public List<List<String>> rows(String firstColumn) {
    List<List<String>> rows = new ArrayList<>();
    boolean inTable = false;
    for (String line : text.lines().toList()) {
      if (line.startsWith("| " + firstColumn + " |")) {
        inTable = true;
      } else if (!line.startsWith("|")) {
        inTable = false;
      } else if (inTable && !line.startsWith("| ---")) {
        String[] cells = line.substring(1).replace("`", "").split("\\|", -1);
        rows.add(Arrays.stream(cells).map(String::strip).toList());
      }
    }
    return rows;
  }

  /** The destinations of links and images, except those with a URL scheme. */
  List<String> localLinks() {
    return Stream.concat(
            all(Link.class).map(Link::getDestination), all(Image.class).map(Image::getDestination))
        .filter(destination -> !destination.matches("[a-z]+:.*"))
        .toList();
  }

  /** The file that a local link points to. */
  Path target(String link) {
    String file = link.split("#", 2)[0];
    return file.isEmpty() ? path : path.resolveSibling(file).normalize();
  }

  List<String> codeSpans() {
    return all(Code.class).map(Code::getLiteral).toList();
  }

  /** The text and code spans, without code blocks and link destinations. */
  String prose() {
    return all(Node.class).map(Document::literal).collect(Collectors.joining(" "));
  }

  /** The anchors that GitHub derives from the headings. */
  Set<String> anchors() {
    Set<String> anchors = new HashSet<>();
    for (Heading heading : all(Heading.class).toList()) {
      String title = descendants(heading).map(Document::literal).collect(Collectors.joining());
      String slug = title.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  private <T extends Node> Stream<T> all(Class<T> type) {
    return descendants(Parser.builder().build().parse(text))
        .filter(type::isInstance)
        .map(type::cast);
  }

  private static Stream<Node> descendants(Node parent) {
    return Stream.iterate(parent.getFirstChild(), child -> child != null, Node::getNext)
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private static String literal(Node node) {
    return switch (node) {
      case Text plain -> plain.getLiteral();
      case Code code -> code.getLiteral();
      default -> "";
    };
  }
}
