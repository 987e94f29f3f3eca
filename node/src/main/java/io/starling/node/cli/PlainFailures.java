package io.starling.node.cli;

import io.starling.node.input.InputException;
import io.starling.node.server.StartRefusedException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Says what went wrong in words: 2 for a wrong command line, 1 for a command that failed. Only a
 * failure of the program itself comes with a stack trace, which is what its authors need.
 */
final class PlainFailures implements IParameterExceptionHandler, IExecutionExceptionHandler {
  @Override
  public int handleParseException(ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    PrintWriter err = command.getErr();
    err.println(withoutSecrets(failure));
    UnmatchedArgumentException.printSuggestions(failure, err);
    err.printf("See: %s --help%n", command.getCommandSpec().qualifiedName());
    err.flush();
    return ExitCode.USAGE;
  }

  /** The value of a misspelled option, or a stray word, may be a password. */
  private static String withoutSecrets(ParameterException failure) {
    if (failure instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      String first = unmatched.getUnmatched().getFirst();
      if (first.startsWith("-")) {
        return "Unknown option: '" + first.replaceFirst("(?s)^(--[^=\\s]*|-.).*", "$1") + "'";
      }
      return failure.getCommandLine().getCommandSpec().optionsMap().containsKey("--password")
          ? "Unmatched argument (not shown). Put a value that has spaces in quotes."
          : "Unmatched argument: '" + first + "'";
    }
    return String.valueOf(failure.getMessage()).replaceAll("(--(?:password|secret)=).*", "$1...'");
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
    PrintWriter err = command.getErr();
    switch (failure) {
      case CommandFailedException failed -> err.println(failed.getMessage());
      case StartRefusedException refused -> err.println(refused.getMessage());
      case InputException unusable -> err.println(unusable.getMessage());
      case IOException broken -> err.println(broken);
      default -> failure.printStackTrace(err);
    }
    err.flush();
    return ExitCode.SOFTWARE;
  }

  /** Reports an error, which the parser does not pass to its handlers. */
  static void report(Error fatal, PrintStream err) {
    fatal.printStackTrace(err);
    err.println("Fatal error on Java " + Runtime.version() + ": " + fatal);
    if (fatal instanceof LinkageError) {
      err.println(
          "The installation is damaged, or this JDK is not supported."
              + " Set JAVA_HOME to one that docs/operate/platforms.md lists.");
    }
  }
}
