package io.starling.node.command.transaction;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Access;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;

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

  /**
   * The commands of an {@link #exec} request; empty if it is malformed. The list takes four bytes
   * for each, and makes a command when it is read.
   */
  public static Optional<List<List<byte[]>>> commandsOf(List<byte[]> request) {
    int[] starts = new int[16];
    int commands = 0;
    starts[0] = 3;
    try {
      for (int start = 3; start <= request.size(); ) {
        start +=
            1
                + (int)
                    Integers.parse(request.get(start - 1), 1, request.size() - start, "bad count");
        if (++commands == starts.length) {
          starts = Arrays.copyOf(starts, 2 * commands);
        }
        starts[commands] = start;
      }
    } catch (RefusedException malformed) {
      return Optional.empty();
    }
    return Optional.of(new Commands(request, starts, commands));
  }

  private static final class Commands extends AbstractList<List<byte[]>> implements RandomAccess {
    private final List<byte[]> request;
    private final int[] starts;
    private final int size;

    Commands(List<byte[]> request, int[] starts, int size) {
      this.request = request;
      this.starts = starts;
      this.size = size;
    }

    @Override
    public List<byte[]> get(int index) {
      return request.subList(starts[Objects.checkIndex(index, size)], starts[index + 1] - 1);
    }

    @Override
    public int size() {
      return size;
    }
  }

  public static String tokenOf(List<byte[]> request) {
    return new String(request.get(1), US_ASCII);
  }

  private static List<byte[]> start(String name, String token) {
    return new ArrayList<>(List.of(name.getBytes(US_ASCII), token.getBytes(US_ASCII)));
  }
}
