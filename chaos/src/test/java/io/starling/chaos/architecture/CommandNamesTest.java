package io.starling.chaos.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.starling.node.command.Command;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The server takes what it knows of a command from its row, never from its name. The importers are
 * exempt: they interpret what Redis logs, including commands that have no row.
 */
class CommandNamesTest {
  /** These put a name into a reply, a log, a statistic or another name. */
  private static final List<String> PRINTING =
      List.of(
          "AccessControl",
          "ArgumentDocs",
          "CheckedReads",
          "CommandErrors",
          "CommandSections",
          "Denial",
          "Expenses",
          "ForeignKey",
          "NestedCommands",
          "RequestSizes",
          "Session",
          "SubscribeCommands",
          "CommandCatalogue",
          "BlockedClients",
          "CrossSegment");

  /** These use it as the key of an index, or compare it with a name that a client gave. */
  private static final List<String> LOOKING_UP =
      List.of(
          "Command",
          "CommandDispatch",
          "CommandIndex",
          "CommandNames",
          "CommandRules",
          "DiagnosticCommands",
          "NodeCommandServices",
          "RecentCommand",
          "ReplyGuesses",
          "WorkerServices");

  /** A switch on a string compiles to calls of {@code hashCode} and {@code equals}. */
  private static final Pattern COMPARISON =
      Pattern.compile(
          "java.lang.String.(equals|hashCode|startsWith|endsWith|contains|matches|indexOf).*"
              + "|java.util.\\w+.(contains|containsKey|getOrDefault)\\(.*"
              + "|java.util.regex..*|.*Ascii.spells.*");

  @Test
  void onlyKnownClassesReadTheNameOfACommand() {
    Set<String> readers = new TreeSet<>(readersOfNames().map(CommandNamesTest::classOf).toList());
    readers.removeAll(PRINTING);
    readers.removeAll(LOOKING_UP);
    assertEquals(Set.of(), readers, "declare the fact in the command's row");
  }

  @Test
  void methodsThatPrintANameCompareNoStrings() {
    assertEquals(
        List.of(),
        readersOfNames()
            .filter(method -> !LOOKING_UP.contains(classOf(method)))
            .filter(CommandNamesTest::comparesStrings)
            .map(JavaCodeUnit::getFullName)
            .toList(),
        "declare the fact in the command's row");
  }

  private static Stream<JavaCodeUnit> readersOfNames() {
    return Stream.of("name", "ownName")
        .flatMap(accessor ->
            ModuleArrowsTest.PRODUCTION
                .get(Command.class)
                .getMethod(accessor)
                .getAccessesToSelf()
                .stream())
        .map(JavaAccess::getOrigin)
        .filter(method -> method.getOwner().getPackageName().startsWith("io.starling.node"))
        .filter(method -> !method.getOwner().getPackageName().contains(".importing"))
        .distinct();
  }

  private static boolean comparesStrings(JavaCodeUnit method) {
    return method.getAccessesFromSelf().stream()
        .anyMatch(access -> COMPARISON.matcher(access.getTarget().getFullName()).matches());
  }

  private static String classOf(JavaCodeUnit method) {
    return method.getOwner().getName().replaceAll(".*\\.|\\$.*", "");
  }
}
