package io.starling.node.command.script;

import io.starling.node.command.ClientContext;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.engine.ScriptFlag;
import io.starling.node.command.reply.Reply;
import java.util.List;

/** Evaluates EVAL, EVALSHA, FCALL or one of their read-only forms. */
record ScriptEvaluator(NestedEvaluator nested, Lookup lookup, boolean readOnly)
    implements SegmentCommand {
  /** What the first argument is. */
  enum Lookup {
    SOURCE,
    DIGEST,
    FUNCTION
  }

  private static final int FIRST_KEY = 3;
  private static final int START_UNITS = 10;

  /** The code of a longer source is not cached, and takes up to so many times its length. */
  private static final int CACHED_SOURCE_BYTES_MAX = 1 << 20;

  private static final long CODE_BYTES_PER_SOURCE_BYTE = 16;

  @Override
  public Reply evaluate(SegmentView view, List<byte[]> arguments) {
    view.charge(START_UNITS);
    int keysEnd = FIRST_KEY + keyCount(arguments);
    if (lookup == Lookup.SOURCE && arguments.get(1).length > CACHED_SOURCE_BYTES_MAX) {
      view.hold(CODE_BYTES_PER_SOURCE_BYTE * arguments.get(1).length);
    }
    Programs programs = view.services().programs();
    Programs.Program program =
        switch (lookup) {
          case SOURCE -> programs.fromSource(arguments.get(1), view::charge);
          case DIGEST -> programs.byDigest(arguments.get(1), view::charge);
          case FUNCTION -> programs.function(arguments.get(1), view::charge);
        };
    if (readOnly && program.declaresWrites()) {
      throw new RefusedException("Can not execute a script with write flag using *_ro command.");
    }
    boolean mayWrite = !readOnly && !program.is(ScriptFlag.NO_WRITES);
    Reply full = mayWrite && !program.is(ScriptFlag.ALLOW_OOM) ? view.memoryRefusal() : null;
    if (full != null && program.declaresWrites()) {
      return full;
    }
    SegmentHost host = new SegmentHost(view, nested, mayWrite, full);
    ClientContext caller = view.context();
    Reply reply =
        program
            .code()
            .run(
                new ScriptEngine.Invocation(
                    program.name(),
                    arguments.subList(FIRST_KEY, keysEnd),
                    arguments.subList(keysEnd, arguments.size())),
                host);
    host.finish(reply);
    view.setContext(caller);
    return reply;
  }

  private int keyCount(List<byte[]> arguments) {
    long count =
        lookup == Lookup.FUNCTION
            ? Integers.parse(
                arguments.get(2), Long.MIN_VALUE, Long.MAX_VALUE, "Bad number of keys provided")
            : Integers.parse(arguments.get(2));
    if (count < 0) {
      throw new RefusedException("Number of keys can't be negative");
    }
    if (count > arguments.size() - FIRST_KEY) {
      throw new RefusedException("Number of keys can't be greater than number of args");
    }
    return (int) count;
  }
}
