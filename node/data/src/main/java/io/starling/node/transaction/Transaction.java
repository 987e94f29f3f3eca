package io.starling.node.transaction;

import io.starling.node.command.ClientContext;
import io.starling.node.routing.Levels.WriteLevel;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * A request whose keys may be in any segments.
 *
 * @param arguments a command, a script, or a {@code TransactionRequests.exec} without a token
 * @param level raised to {@code quorum} if it is {@code one}
 * @param watches the tokens of WATCH registrations by segment; the caller ends them afterwards
 */
public record Transaction(
    List<byte[]> arguments,
    ClientContext context,
    WriteLevel level,
    SortedMap<Integer, String> watches) {
  public Transaction {
    level = level == WriteLevel.ONE ? WriteLevel.QUORUM : level;
  }

  public Transaction(List<byte[]> arguments, ClientContext context, WriteLevel level) {
    this(arguments, context, level, Collections.emptySortedMap());
  }
}
