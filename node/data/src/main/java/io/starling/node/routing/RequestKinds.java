package io.starling.node.routing;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.blocking.WaitRequest;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.command.transaction.TransactionRequests;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Classifies requests for {@link ConnectionOrder}. A kind is a set of bits, one for each sort of
 * write in the request. Scripts may do anything, so each script is a kind of its own. So is each
 * command that releases.
 */
final class RequestKinds {
  static final int READ = 0;

  private static final int OTHER_WRITE = 1;
  private static final int PUSH = 1 << 1;
  private static final int STREAM_ADD = 1 << 2;
  private static final int SORTED_SET_ADD = 1 << 3;
  private static final int PUBLICATION = 1 << 4;
  private static final int SCRIPT = 1 << 5;
  private static final int SET_ADD = 1 << 6;
  private static final int RELEASE = 1 << 7;

  /** The bits from here on are a hash of the script, or of the command that releases. */
  private static final int HASH_SHIFT = 8;

  private static final int GOLDEN_RATIO = 0x9e3779b9;

  private static final int[] BY_COMMAND_ID =
      CommandTable.byId().stream().mapToInt(RequestKinds::ofCommand).toArray();

  private RequestKinds() {}

  /** Whether another client may act on a request of this kind as soon as it is applied. */
  static boolean handsOverWork(int kind) {
    return (kind & ~OTHER_WRITE) != 0;
  }

  static int of(@Nullable Command command, List<byte[]> arguments) {
    if (command == null) {
      return OTHER_WRITE;
    }
    int id = command.id();
    if (id < 0) {
      return ofInternal(command, arguments);
    }
    int kind = BY_COMMAND_ID[id];
    return kind == SCRIPT && arguments.size() > 1
        ? kind | (Arrays.hashCode(arguments.get(1)) << HASH_SHIFT)
        : kind;
  }

  private static int ofInternal(Command command, List<byte[]> arguments) {
    if (command.is(CommandFlag.READONLY)) {
      return READ;
    }
    int kind = READ;
    if (command.has(Trait.CARRIES_TRANSACTION)) {
      for (List<byte[]> inner : TransactionRequests.commandsOf(arguments).orElse(List.of())) {
        kind |= ofNested(inner);
      }
    } else if (command.has(Trait.CARRIES_BLOCKING_COMMAND)) {
      kind = ofNested(WaitRequest.commandOf(arguments));
    }
    return kind == READ ? OTHER_WRITE : kind;
  }

  private static int ofNested(List<byte[]> arguments) {
    return of(NestedCommands.EVALUATOR.resolve(arguments), arguments);
  }

  private static int ofCommand(Command command) {
    if (command.isWritingScript()) {
      return SCRIPT;
    }
    return switch (command.writeKind()) {
      case PUSH -> PUSH;
      case STREAM_ADD -> STREAM_ADD;
      case SORTED_SET_ADD -> SORTED_SET_ADD;
      case PUBLICATION -> PUBLICATION;
      case SET_ADD -> SET_ADD;
      case RELEASE -> RELEASE | (command.id() * GOLDEN_RATIO) >>> HASH_SHIFT << HASH_SHIFT;
      case PLAIN -> command.is(CommandFlag.READONLY) ? READ : OTHER_WRITE;
    };
  }
}
