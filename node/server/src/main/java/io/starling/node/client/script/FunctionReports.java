package io.starling.node.client.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.client.connection.Arguments;
import io.starling.node.command.Glob;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.reply.Reply;
import io.starling.node.script.FunctionDump;
import io.starling.node.script.FunctionLibrary;
import io.starling.node.script.FunctionRegistry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** FUNCTION LIST, STATS and DUMP. */
record FunctionReports(FunctionRegistry registry) {
  private static final String ENGINE = "LUA";

  Reply list(List<byte[]> arguments) {
    boolean withCode = false;
    Glob names = null;
    for (Iterator<byte[]> options = arguments.listIterator(2); options.hasNext(); ) {
      byte[] option = options.next();
      if (!withCode && Ascii.spells(option, "withcode")) {
        withCode = true;
      } else if (names == null && Ascii.spells(option, "libraryname")) {
        names = pattern(options);
      } else {
        throw new RefusedException("Unknown argument " + Subcommands.echo(option));
      }
    }
    List<Reply> listed = new ArrayList<>();
    for (FunctionLibrary library : registry.libraries()) {
      if (names == null
          || names.matches(library.name().toLowerCase(Locale.ROOT).getBytes(ISO_8859_1))) {
        listed.add(describe(library, withCode));
      }
    }
    return new Reply.Array(listed);
  }

  Reply statistics() {
    Reply counts =
        map(
            text("libraries_count"),
            Reply.number(registry.libraries().size()),
            text("functions_count"),
            Reply.number(registry.functionCount()));
    return map(text("running_script"), Reply.NIL, text("engines"), map(text(ENGINE), counts));
  }

  Reply dump() {
    return new Reply.Bulk(
        FunctionDump.write(registry.libraries().stream().map(FunctionLibrary::source).toList()));
  }

  private static Glob pattern(Iterator<byte[]> options) {
    if (!options.hasNext()) {
      throw new RefusedException("library name argument was not given");
    }
    byte[] pattern = options.next();
    Limits.checkPattern(pattern);
    return Glob.of(Arguments.word(pattern).getBytes(ISO_8859_1));
  }

  private static Reply describe(FunctionLibrary library, boolean withCode) {
    Reply functions =
        new Reply.Array(library.functions().stream().map(FunctionReports::describe).toList());
    List<Reply> fields =
        new ArrayList<>(
            List.of(
                text("library_name"),
                text(library.name()),
                text("engine"),
                text(ENGINE),
                text("functions"),
                functions));
    if (withCode) {
      fields.addAll(List.of(text("library_code"), new Reply.Bulk(library.source())));
    }
    return new Reply.Pairs(fields);
  }

  private static Reply describe(FunctionInfo function) {
    List<Reply> flags =
        function.flags().stream().<Reply>map(flag -> new Reply.Status(flag.redisName())).toList();
    return map(
        text("name"),
        text(function.name()),
        text("description"),
        text(function.description()),
        text("flags"),
        new Reply.Aggregate(Reply.Aggregate.Kind.SET, flags));
  }

  private static Reply map(Reply... halves) {
    return new Reply.Pairs(List.of(halves));
  }

  private static Reply text(@Nullable String text) {
    return text == null ? Reply.NIL : Reply.Bulk.of(text);
  }
}
