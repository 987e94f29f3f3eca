package io.starling.chaos.contract;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands, flags, settings and exit codes of the build on the class path. */
final class CommandLineFacts {
  /** The jar's {@code Main-Class}. */
  static final String MAIN_CLASS = "io.starling.node.cli.Starling";

  private static final List<String> INVOCATIONS =
      List.of(
          "--help",
          "--version",
          "no-such-command",
          "node --no-such-flag",
          "node --data unused --print-settings",
          "node --data unused --port many --print-settings",
          "status ADMIN",
          "status --json --segments ADMIN",
          "verify ADMIN",
          "plan ADMIN",
          "explain 0 ADMIN",
          "explain ADMIN",
          "decisions ADMIN",
          "hotkeys ADMIN",
          "pause-moves ADMIN",
          "resume-moves ADMIN",
          "drain nobody ADMIN",
          "move 0 --to nobody ADMIN",
          "forecast no-such-file.csv",
          "detect no-such-file.csv",
          "chains ADMIN",
          "dimensions ADMIN",
          "event ADMIN",
          "upgrade status --json ADMIN",
          "upgrade finalize --timeout=0 ADMIN",
          "backup",
          "backup --verify no-such-file.lz4",
          "restore no-such-file.lz4 CLIENT",
          "import no-such-file.rdb CLIENT");

  private CommandLineFacts() {}

  /** Every command, with its flags, parameters and choices, and every setting with its default. */
  static Set<String> syntax() throws ReflectiveOperationException {
    Set<String> facts = new TreeSet<>();
    CommandLine parser = parser();
    addCommand("starling", parser.getCommandSpec(), facts);
    StringWriter settings = new StringWriter();
    parser
        .setOut(new PrintWriter(settings))
        .execute("node", "--data", "unused", "--print-settings");
    Pattern.compile("(?m)^(?:# *)?([a-z-]+) *= *([^\\s#]*)")
        .matcher(settings.toString())
        .results()
        .forEach(setting ->
            facts.add(("setting " + setting.group(1) + " = " + setting.group(2)).strip()));
    return facts;
  }

  private static void addCommand(String name, CommandSpec command, Set<String> facts) {
    facts.add(name);
    for (OptionSpec option : command.options()) {
      for (String flag : option.names()) {
        addArgument(name + " " + flag, option, facts);
      }
    }
    command
        .positionalParameters()
        .forEach(parameter -> addArgument(name + " #" + parameter.index().min(), parameter, facts));
    command
        .subcommands()
        .forEach((word, child) -> addCommand(name + " " + word, child.getCommandSpec(), facts));
  }

  /** One fact for each way to use the argument, so that accepting more ways passes. */
  private static void addArgument(String name, ArgSpec argument, Set<String> facts) {
    if (argument.arity().min() == 0) {
      facts.add(name);
    }
    if (argument.arity().max() > 0) {
      facts.add(name + " VALUE");
      if (!argument.required()) {
        facts.add(name + " is optional");
      }
    }
    if (argument.completionCandidates() != null && argument.converters().length == 0) {
      argument
          .completionCandidates()
          .forEach(choice -> facts.add(name + "=" + choice.toLowerCase(Locale.ROOT)));
    }
  }

  /** Exit codes of commands that succeed, fail, or are mistyped. */
  static List<String> exitCodes(ContractNode node) throws ReflectiveOperationException {
    List<String> facts = new ArrayList<>();
    for (String invocation : INVOCATIONS) {
      facts.add(invocation + " => " + run(invocation, node));
    }
    return facts;
  }

  /**
   * Runs a command in this JVM. {@code ADMIN} and {@code CLIENT} stand for the flags that name the
   * node's ports.
   */
  static int run(String invocation, ContractNode node) throws ReflectiveOperationException {
    PrintWriter ignored = new PrintWriter(new StringWriter());
    List<String> arguments = new ArrayList<>();
    for (String word : invocation.split(" ", -1)) {
      switch (word) {
        case "ADMIN" -> arguments.add("--admin=127.0.0.1:" + node.adminPort);
        case "CLIENT" ->
            arguments.addAll(
                List.of(
                    "--host=127.0.0.1",
                    "--port=" + node.port,
                    "--password=" + ContractNode.SECRET));
        default -> arguments.add(word);
      }
    }
    return parser().setOut(ignored).setErr(ignored).execute(arguments.toArray(String[]::new));
  }

  /** Found by type, so that the factory method may be renamed. */
  private static CommandLine parser() throws ReflectiveOperationException {
    for (Method method : Class.forName(MAIN_CLASS).getDeclaredMethods()) {
      if (method.getReturnType() == CommandLine.class && method.getParameterCount() == 0) {
        method.setAccessible(true);
        return (CommandLine) method.invoke(null);
      }
    }
    throw new NoSuchMethodException(MAIN_CLASS + " has no method that returns its parser");
  }
}
