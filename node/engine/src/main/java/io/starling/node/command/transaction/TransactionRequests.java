package io.starling.node.command.transaction;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Access;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The arguments of the internal commands of transactions. All must be sent to the primary. */
public final class TransactionRequests {
  /** The token of a client that watches nothing. */
  public static final String NO_TOKEN = "";

  static final String EXEC = "segment.exec";
  static final String STEP = "segment.transaction";
  static final String WATCH = "segment.watch";
  static final String UNWATCH = "segment.unwatch";

  private TransactionRequests() {}

  /**
   * Starts or extends a registration, or without keys renews it. The reply is the token as a
   * status, or nil if the registration has ended.
   */
  public static List<byte[]> watch(String token, List<byte[]> keys) {
    List<byte[]> request = start(WATCH, token);
    request.addAll(keys);
    return request;
  }

  public static List<byte[]> unwatch(String token) {
    return start(UNWATCH, token);
  }

  /** A transaction. The reply is that of EXEC, and the registration ends. */
  public static List<byte[]> exec(String token, Access access, List<List<byte[]>> commands) {
    List<byte[]> request = start(access.nameOf(EXEC), token);
    for (List<byte[]> command : commands) {
      request.add(Integers.format(command.size()));
      request.addAll(command);
    }
    return request;
  }

  /** A step with one of its keys, which stands for it in hot-key samples and size estimates. */
  public static List<byte[]> step(Access access, byte[] message, byte[] key) {
    return List.of(access.nameOf(STEP).getBytes(US_ASCII), message, key);
  }

  /** A step of a transaction across segments. */
  public static List<byte[]> step(Access access, byte[] message) {
    return List.of(access.nameOf(STEP).getBytes(US_ASCII), message);
  }

  /** The commands of an {@link #exec} request; empty if it is malformed. */
  public static Optional<List<List<byte[]>>> commandsOf(List<byte[]> request) {
    List<List<byte[]>> commands = new ArrayList<>();
    try {
      for (int start = 3; start <= request.size(); ) {
        int count =
            (int) Integers.parse(request.get(start - 1), 1, request.size() - start, "bad count");
        commands.add(request.subList(start, start + count));
        start += count + 1;
      }
    } catch (RefusedException malformed) {
      return Optional.empty();
    }
    return Optional.of(commands);
  }

  static String tokenOf(List<byte[]> request) {
    return new String(request.get(1), US_ASCII);
  }

  private static List<byte[]> start(String name, String token) {
    return new ArrayList<>(List.of(name.getBytes(US_ASCII), token.getBytes(US_ASCII)));
  }
}
