package io.starling.node.command.hash;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.List;

/**
 * The arguments {@code [option ...] FIELDS count item ...}.
 *
 * @param items the fields, each followed by its value if the command takes values
 */
record FieldArguments(List<byte[]> options, List<byte[]> items) {
  /** The options begin at index {@code from}. */
  static FieldArguments parse(List<byte[]> arguments, int from, int itemsPerField) {
    int at = from;
    while (at < arguments.size() && !Ascii.spells(arguments.get(at), "fields")) {
      at++;
    }
    int items = arguments.size() - at - 2;
    if (items < 0
        || Integers.parse(arguments.get(at + 1)) != items / itemsPerField
        || items % itemsPerField != 0
        || items == 0) {
      throw new RefusedException(
          "numfields should be greater than 0 and match the provided number of fields");
    }
    return new FieldArguments(
        arguments.subList(from, at), arguments.subList(at + 2, arguments.size()));
  }

  /** The fields of a command without options. */
  static List<byte[]> fieldsOf(List<byte[]> arguments) {
    if (!Ascii.spells(arguments.get(2), "fields")) {
      throw RefusedException.syntaxError();
    }
    return parse(arguments, 2, 1).items();
  }
}
