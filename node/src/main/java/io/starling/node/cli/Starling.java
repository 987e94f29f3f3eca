package io.starling.node.cli;

import io.starling.gossip.transport.DnsCache;
import io.starling.node.cli.CommandContribution.Group;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The binary's entry: reads the command line and runs the command that it names. */
@Command(
    name = "starling",
    description = "A replicated peer-to-peer key-value store for Redis clients.",
    mixinStandardHelpOptions = true,
    versionProvider = ProgramVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    usageHelpWidth = 100,
    footer = {
      "%nStart a local cluster: starling dev",
      "Help for a command:    starling COMMAND --help"
    })
public final class Starling implements Runnable {
  private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--help-all",
      description = "Also list the commands that test and measure Starling itself.")
  private boolean helpAll;

  private Starling() {}

  /**
   * Runs a command and ends the process.
   *
   * <p>Exit codes: what the command returns; 1 if it failed; 2 if the command line is wrong.
   */
  public static void main(String[] arguments) {
    DnsCache.shorten();
    // Libraries build file names with String.format, which uses the digits of the default locale.
    Locale.setDefault(Locale.ROOT);
    // Chronicle Map reads these once, before the first map: no banner, and no message to its maker.
    System.setProperty("chronicle.announcer.disable", "true");
    System.setProperty("chronicle.analytics.disable", "true");
    // By default Netty wraps some buffers to find leaks, which slows the decoding of all of them.
    if (System.getProperty(LEAK_DETECTION) == null) {
      System.setProperty(LEAK_DETECTION, "disabled");
    }
    // Building the parsers of all commands is a large part of a small import, or of a restart.
    String first = arguments.length > 0 ? arguments[0] : "";
    boolean alone = first.equals("import") || first.equals("node");
    int exitCode = CommandLine.ExitCode.SOFTWARE;
    try {
      exitCode = commandLine(name -> !alone || name.equals(first)).execute(arguments);
    } catch (Error fatal) {
      PlainFailures.report(fatal, System.err);
    } finally {
      // Without this, the threads of a node that has half started would keep the process alive.
      System.exit(exitCode);
    }
  }

  /** The parser with every command that is on the class path. */
  static CommandLine commandLine() {
    return commandLine(name -> true);
  }

  private static CommandLine commandLine(Predicate<String> wanted) {
    Starling program = new Starling();
    CommandLine commandLine = new CommandLine(program);
    List<CommandContribution> contributions = contributions();
    Map<String, Group> groups = new HashMap<>();
    for (Group group : Group.values()) {
      for (CommandContribution contribution : contributions) {
        for (Object command : contribution.commands(group)) {
          Command declared = command.getClass().getAnnotation(Command.class);
          if (declared != null && !wanted.test(declared.name())) {
            continue;
          }
          CommandLine subcommand = new CommandLine(command);
          commandLine.addSubcommand(subcommand);
          groups.put(subcommand.getCommandName(), group);
        }
      }
    }
    commandLine
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            help -> commandList(help, groups, program.helpAll));
    PlainFailures failures = new PlainFailures();
    return commandLine
        .setHelpFactory(AliasHelp::new)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(failures)
        .setExecutionExceptionHandler(failures);
  }

  /** The server's own commands come first, whatever the order of the class path. */
  private static List<CommandContribution> contributions() {
    String server = Starling.class.getPackageName();
    return ServiceLoader.load(CommandContribution.class).stream()
        .sorted(Comparator.comparing(provider -> !provider.type().getName().startsWith(server)))
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Lists the visible commands by group, without their aliases. */
  private static String commandList(Help help, Map<String, Group> groups, boolean all) {
    Predicate<Group> shown = group -> all || group != Group.DEVELOP;
    int nameWidth =
        groups.keySet().stream()
                .filter(name -> shown.test(groups.get(name)))
                .mapToInt(String::length)
                .max()
                .orElse(0)
            + 4;
    int summaryWidth = help.commandSpec().usageMessage().width() - nameWidth;
    StringBuilder text = new StringBuilder();
    for (Group group : Stream.of(Group.values()).filter(shown).toList()) {
      Help.TextTable table =
          Help.TextTable.forColumns(
              help.colorScheme(),
              new Column(nameWidth, 2, Column.Overflow.SPAN),
              new Column(summaryWidth, 0, Column.Overflow.WRAP));
      for (Help subcommand : help.subcommands().values()) {
        CommandSpec command = subcommand.commandSpec();
        if (groups.get(command.name()) == group) {
          table.addRowValues(command.name(), summary(command.usageMessage()));
        }
      }
      text.append("%n%s:%n%s".formatted(group.heading, table));
    }
    return text.toString();
  }

  private static String summary(UsageMessageSpec usage) {
    return String.join(" ", usage.header().length > 0 ? usage.header() : usage.description());
  }

  @Override
  public void run() {
    if (!helpAll) {
      throw new ParameterException(spec.commandLine(), "A command is missing.");
    }
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
