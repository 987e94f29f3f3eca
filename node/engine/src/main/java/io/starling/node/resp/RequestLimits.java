package io.starling.node.resp;

import io.starling.node.command.argument.Limits;
import io.starling.storage.entry.Entry;
import java.util.List;

/**
 * What one request may hold.
 *
 * @param argumentCountMax arguments, the command's name included; at least 1
 * @param argumentLengthMax bytes of one argument; at least 1
 * @param requestBytesMax bytes of all arguments of one request, each counted with up to {@link
 *     #ARGUMENT_OVERHEAD_BYTES} on top, so that many empty ones have a price too
 * @param authenticated whether the client has shown who it is; only the error texts depend on it
 */
public record RequestLimits(
    int argumentCountMax, int argumentLengthMax, long requestBytesMax, boolean authenticated) {
  /** What an argument costs beside its bytes: array header, padding and reference. */
  public static final int ARGUMENT_OVERHEAD_BYTES = 32;

  /** For clients that must still authenticate: the limits of Redis, which AUTH and HELLO fit in. */
  public static final RequestLimits UNAUTHENTICATED =
      new RequestLimits(10, 16 * 1024, 16 * (16 * 1024 + ARGUMENT_OVERHEAD_BYTES), false);

  public RequestLimits {
    if (argumentCountMax < 1 || argumentLengthMax < 1 || requestBytesMax < 1) {
      throw new IllegalArgumentException(
          "request limits must be at least 1: %d arguments, %d bytes each, %d bytes in total"
              .formatted(argumentCountMax, argumentLengthMax, requestBytesMax));
    }
  }

  /** Limits of an authenticated client. */
  public static RequestLimits authenticated(
      int argumentCountMax, int argumentLengthMax, long requestBytesMax) {
    return new RequestLimits(argumentCountMax, argumentLengthMax, requestBytesMax, true);
  }

  /** Whether a request does not fit into a message to a segment. Takes a bounded time. */
  public static boolean isLarge(List<byte[]> arguments) {
    long bytes = (long) arguments.size() * ARGUMENT_OVERHEAD_BYTES;
    for (int i = 0; i < arguments.size() && bytes <= Limits.REQUEST_BYTES_MAX; i++) {
      int length = arguments.get(i).length;
      if (length > Entry.VALUE_LENGTH_MAX) {
        return true;
      }
      bytes += length;
    }
    return bytes > Limits.REQUEST_BYTES_MAX;
  }
}
