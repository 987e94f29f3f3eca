package io.starling.node.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.table.CommandTable;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the reference pages against the code. Metrics need a node: see {@code MetricsTest}. */
class ReferencePagesTest {
  @Test
  void listsExactlyTheSettingsAndTheirDefaults() throws IOException {
    assertSameElements(
        Arrays.stream(Setting.values())
            .map(each -> each.settingName() + " = " + each.defaultText()),
        rows("reference/configuration.md", "Setting").map(row -> row.get(0) + " = " + row.get(1)));
  }

  @Test
  void listsExactlyTheErrorCodes() throws IOException {
    assertSameElements(
        Arrays.stream(ErrorCode.values()).map(ErrorCode::name),
        rows("use/consistency.md", "Code").flatMap(row -> Arrays.stream(row.get(0).split(", "))));
  }

  @Test
  void listsExactlyTheCommands() throws IOException {
    Stream<String> plain =
        rows("reference/commands.md", "Group")
            .flatMap(row -> Arrays.stream(row.get(1).split(", ")));
    Stream<String> nested =
        rows("reference/commands.md", "Container")
            .flatMap(
                row -> Arrays.stream(row.get(1).split(", ")).map(name -> row.get(0) + "|" + name));
    Stream<String> refused =
        rows("reference/commands.md", "Refused command")
            .map(row -> row.getFirst().replace(' ', '|'));
    assertSameElements(
        CommandTable.byId().stream()
            .filter(row -> !row.isContainer())
            .map(row -> row.name().toUpperCase(Locale.ROOT)),
        Stream.concat(Stream.concat(plain, nested), refused));
  }

  @Test
  void onlyOneCodeMeansThatTheOutcomeIsUnknown() throws IOException {
    assertEquals(
        List.of(ErrorCode.UNKNOWN.name()),
        rows("use/consistency.md", "Code")
            .filter(row -> row.get(1).contains("outcome is unknown"))
            .map(List::getFirst)
            .toList());
  }

  private static Stream<List<String>> rows(String page, String firstColumn) throws IOException {
    return Document.read(Path.of("docs", page)).rows(firstColumn).stream();
  }

  private static void assertSameElements(Stream<String> inCode, Stream<String> documented) {
    assertIterableEquals(inCode.sorted().toList(), documented.sorted().toList());
  }
}
