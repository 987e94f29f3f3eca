package io.starling.node.importing.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The list of the files in an append-only directory. Each line has pairs of words, such as {@code
 * file appendonly.aof.1.base.rdb seq 1 type b}.
 *
 * @param files the base, if there is one, and then the increments. History files are left out: the
 *     base has replaced them
 */
record AofManifest(Path path, List<Path> files, boolean hasBase, List<Path> history) {
  private static final String SUFFIX = ".manifest";
  private static final int BYTES_MAX = 1 << 20;
  private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|\\S+");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(x\\p{XDigit}{2}|.)");

  static boolean isManifest(Path file) {
    return nameOf(file).endsWith(SUFFIX);
  }

  /** Without the temporary one that a server is writing. */
  static List<Path> in(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> isManifest(file) && !nameOf(file).startsWith("temp-"))
          .filter(Files::isRegularFile)
          .sorted()
          .toList();
    }
  }

  static AofManifest read(Path path) throws IOException {
    List<Path> files = new ArrayList<>();
    List<Path> history = new ArrayList<>();
    boolean hasBase = false;
    long lastIncrement = -1;
    List<String> lines = lines(path);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String place = path + ", line " + (i + 1) + ": ";
      Map<String, String> fields = fields(line);
      String name = fields.getOrDefault("file", "");
      String sequence = fields.getOrDefault("seq", "");
      String type = fields.getOrDefault("type", "");
      require(
          !name.isEmpty() && sequence.matches("\\d{1,18}") && type.matches("[bhi]"),
          place + "expected `file NAME seq NUMBER type b|h|i`");
      require(!name.matches("(?s).*[/\\\\\\x00].*"), place + "a file's name must not be a path");
      Path file = path.resolveSibling(name);
      require(!files.contains(file), place + name + " is listed twice");
      switch (type) {
        case "b" -> {
          require(!hasBase, place + "there is a second base file");
          hasBase = true;
          files.addFirst(file);
        }
        case "i" -> {
          require(
              Long.parseLong(sequence) > lastIncrement, place + "the increments are out of order");
          lastIncrement = Long.parseLong(sequence);
          files.add(file);
        }
        default -> history.add(file);
      }
    }
    require(!files.isEmpty(), path + " lists no files");
    return new AofManifest(path, files, hasBase, history);
  }

  private static List<String> lines(Path path) throws IOException {
    require(Files.isRegularFile(path), path + ": no such file");
    require(Files.isReadable(path), path + ": permission denied");
    require(Files.size(path) <= BYTES_MAX, path + " is too large for a manifest");
    return Files.readString(path, ISO_8859_1)
        .replaceFirst("^\u00ef\u00bb\u00bf", "")
        .lines()
        .toList();
  }

  /** Later servers add pairs, which are ignored. */
  private static Map<String, String> fields(String line) {
    List<String> words =
        WORD.matcher(line)
            .results()
            .map(word -> word.group(1) == null ? word.group() : unescape(word.group(1)))
            .map(bytes -> new String(bytes.getBytes(ISO_8859_1), UTF_8))
            .toList();
    Map<String, String> fields = new TreeMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      fields.put(words.get(i).toLowerCase(Locale.ROOT), words.get(i + 1));
    }
    return fields;
  }

  private static String unescape(String quoted) {
    return ESCAPE
        .matcher(quoted)
        .replaceAll(escape -> {
          String code = escape.group(1);
          int control = "nrtab".indexOf(code);
          char meant =
              code.length() > 1
                  ? (char) Integer.parseInt(code.substring(1), 16)
                  : control < 0 ? code.charAt(0) : "\n\r\t\7\b".charAt(control);
          return Matcher.quoteReplacement(String.valueOf(meant));
        });
  }

  static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static void require(boolean condition, String problem) throws IOException {
    if (!condition) {
      throw new IOException(problem);
    }
  }
}
