package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a waiter tells a segment in every request, so that a new primary needs no earlier state.
 *
 * @param attempt its latest one
 * @param ticket its place in line; that of a {@link Guard} until its first attempt has blocked
 * @param type of the awaited values; meaningless without a ticket
 * @param shared whether the waiter is a {@link SharedLine}, which needs feature level 3
 * @param command the client's command for the keys of this segment
 */
public record WaitRequest(
    WaiterId waiter,
    AttemptId attempt,
    long ticket,
    ValueType type,
    boolean shared,
    List<byte[]> command) {
  /** Evaluates the command. The reply is the command's, or a {@link Blocked}. */
  static final String ATTEMPT = "segment.attempt";

  /** Registers the waiter again. It only reads, and is answered with {@link Findings}. */
  static final String RENEW = "segment.wait-renew";

  /** Asks for the outcome of an attempt that was answered UNKNOWN; see {@link Receipts#recall}. */
  static final String RECALL = "segment.wait-recall";

  static final String CANCEL = "segment.wait-cancel";

  /** The arguments before the command. */
  static final int HEADER_ARGUMENTS = 2;

  private static final int HEADER_BYTES = 6 * Long.BYTES;

  /** Follows the name of the type in the header of a shared line. */
  private static final String SHARED = "*";

  /** The request of a single waiter. */
  WaitRequest(
      WaiterId waiter, AttemptId attempt, long ticket, ValueType type, List<byte[]> command) {
    this(waiter, attempt, ticket, type, /* shared= */ false, command);
  }

  /** The reply to an attempt that found nothing. It travels as a push, which no command replies. */
  record Blocked(long timeoutMillis, WaitRequest next) {
    Reply toReply() {
      List<Reply> items = new ArrayList<>(List.of(Reply.number(timeoutMillis)));
      next.encode(ATTEMPT).forEach(argument -> items.add(new Reply.Bulk(argument)));
      return new Reply.Aggregate(Reply.Aggregate.Kind.PUSH, items);
    }

    static @Nullable Blocked from(Reply reply) {
      if (!(reply instanceof Reply.Aggregate(var kind, List<Reply> items))
          || kind != Reply.Aggregate.Kind.PUSH) {
        return null;
      }
      return new Blocked(
          ((Reply.Number) items.getFirst()).value(),
          decode(items.stream().skip(1).map(item -> ((Reply.Bulk) item).bytes()).toList()));
    }
  }

  /** The client's command in an encoded request. */
  public static List<byte[]> commandOf(List<byte[]> arguments) {
    return arguments.subList(Math.min(HEADER_ARGUMENTS, arguments.size()), arguments.size());
  }

  boolean hasTicket() {
    return ticket > 0;
  }

  boolean isGuarded() {
    return ticket < 0;
  }

  /** The next attempt. Only one without a ticket can be guarded. */
  WaitRequest withAttempt(AttemptId next, Guard guard) {
    return new WaitRequest(
        waiter, next, hasTicket() ? ticket : guard.ticket(), type, shared, command);
  }

  List<byte[]> encode(String name) {
    byte[] typeName = (shared ? type.name() + SHARED : type.name()).getBytes(US_ASCII);
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES + typeName.length);
    header.putLong(waiter.node().high()).putLong(waiter.node().low()).putLong(waiter.number());
    header.putLong(attempt.connection()).putLong(attempt.serial());
    header.putLong(ticket).put(typeName);
    List<byte[]> arguments = new ArrayList<>(List.of(name.getBytes(US_ASCII), header.array()));
    arguments.addAll(command);
    return arguments;
  }

  static WaitRequest decode(List<byte[]> arguments) {
    ByteBuffer header = ByteBuffer.wrap(arguments.get(1));
    try {
      WaiterId waiter =
          new WaiterId(new NodeId(header.getLong(), header.getLong()), header.getLong());
      AttemptId attempt = new AttemptId(header.getLong(), header.getLong());
      long ticket = header.getLong();
      String type = US_ASCII.decode(header).toString();
      return new WaitRequest(
          waiter,
          attempt,
          ticket,
          ValueType.valueOf(type.replace(SHARED, "")),
          type.endsWith(SHARED),
          commandOf(arguments));
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      throw RefusedException.syntaxError();
    }
  }
}
