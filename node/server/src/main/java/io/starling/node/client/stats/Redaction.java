package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Ascii;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Hides credentials from SLOWLOG and MONITOR, also in commands that are malformed. */
final class Redaction {
  private static final byte[] REDACTED = "(redacted)".getBytes(US_ASCII);
  private static final List<String> SECRET_PARAMETER_WORDS =
      List.of("pass", "auth", "secret", "user");

  private Redaction() {}

  static List<byte[]> apply(Command command, List<byte[]> arguments) {
    return switch (command.secrets()) {
      case NONE -> arguments;
      case ALL -> hide(arguments, i -> true);
      case AFTER_SUBCOMMAND -> hide(arguments, i -> i > 1);
      case AFTER_FIRST_ARGUMENT -> hide(arguments, i -> i > 2);
      case HELLO_OPTIONS -> hide(arguments, i -> !isPublicInHello(arguments, i));
      case PARAMETER_VALUES -> hideFromFirstSecret(arguments);
    };
  }

  private static boolean isPublicInHello(List<byte[]> arguments, int i) {
    byte[] argument = arguments.get(i);
    if (Ascii.spells(arguments.get(i - 1), "auth")
        || (i > 1 && Ascii.spells(arguments.get(i - 2), "auth"))) {
      return false;
    }
    return (i == 1 && argument.length == 1)
        || Ascii.spells(argument, "auth")
        || Ascii.spells(argument, "setname")
        || Ascii.spells(arguments.get(i - 1), "setname");
  }

  /** An unquoted password can span several arguments. */
  private static List<byte[]> hideFromFirstSecret(List<byte[]> arguments) {
    int name =
        IntStream.range(0, arguments.size())
            .filter(i -> isSecretParameter(arguments.get(i)))
            .findFirst()
            .orElse(arguments.size());
    return hide(arguments, i -> i > name);
  }

  private static boolean isSecretParameter(byte[] name) {
    return SECRET_PARAMETER_WORDS.stream()
        .anyMatch(new String(name, US_ASCII).toLowerCase(Locale.ROOT)::contains);
  }

  private static List<byte[]> hide(List<byte[]> arguments, IntPredicate secret) {
    return IntStream.range(0, arguments.size())
        .mapToObj(i -> i > 0 && secret.test(i) ? REDACTED : arguments.get(i))
        .toList();
  }
}
