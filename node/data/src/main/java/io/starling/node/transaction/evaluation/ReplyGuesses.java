package io.starling.node.transaction.evaluation;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses what a script gets from a command that lacks data, during one evaluation. At first that
 * is the reply for absent keys. A script that computes with it fails, and would name only one key a
 * round. After such a failure it gets the latest true reply of the same command instead.
 */
final class ReplyGuesses {
  /** What lasts from one evaluation to the next. */
  static final class History {
    boolean forbidden;
    boolean wanted;
    boolean used;
  }

  private final History history;
  private final Map<String, Reply> latestByCommand = new LinkedHashMap<>();
  private final Set<Invocation> guessed = new LinkedHashSet<>();

  ReplyGuesses(History history) {
    this.history = history;
  }

  /** Notes the reply of a command that lacked nothing. */
  void note(Command command, Reply reply) {
    if (history.wanted && !(reply instanceof Reply.Failure) && !reply.equals(Reply.NIL)) {
      latestByCommand.put(command.name(), reply);
    }
  }

  /**
   * Replaces the reply of a command that lacked data. A repeated command gets no second guess,
   * since a loop that follows links would never end.
   */
  Reply replace(Command command, int database, List<byte[]> arguments, Reply reply) {
    if (command.is(CommandFlag.NO_MANDATORY_KEYS)) {
      history.wanted |= reply instanceof Reply.Failure && !history.forbidden;
      return reply;
    }
    Reply latest = latestByCommand.get(command.name());
    if (latest == null || !guessed.add(Steps.invocation(database, arguments))) {
      return reply;
    }
    history.used = true;
    return latest;
  }
}
