package io.starling.chaos.scenario.overload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.chaos.harness.process.Address;
import io.starling.storage.entry.Entry;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChain;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * One connection that writes as fast as its socket allows while it reads the replies, as {@code
 * redis-cli --pipe} does. At the end it reads every key back in the same pipeline.
 */
final class BulkClient {
  static final int TIMEOUT_MILLIS = 60_000;
  private static final int APPENDS_PER_VALUE = 1_000;
  private static final byte[] SUFFIX = new byte[100];
  private static final PushConsumerChain NO_PUSHES = PushConsumerChainImpl.of();
  private static final byte[] OK = "OK".getBytes(US_ASCII);

  private final BulkLoad load;
  private final String prefix;
  private final byte[] filler;
  private final LoadTally tally;
  private final Socket socket;
  private final RedisOutputStream out;
  private final Semaphore window;

  /** The check of each unanswered command; empty marks the end. */
  private final BlockingQueue<Optional<Predicate<Object>>> expected;

  /**
   * @param filler what every value holds before its serial number
   */
  BulkClient(Address node, BulkLoad load, int number, byte[] filler, LoadTally tally)
      throws IOException {
    this.load = load;
    this.prefix = (load.oneTag() ? "{bulk}" : "bulk") + number + ":";
    this.filler = filler;
    this.tally = tally;
    this.socket = new Socket(node.host(), node.port());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    this.out = new RedisOutputStream(socket.getOutputStream());
    this.window = new Semaphore(load.depth());
    this.expected = new ArrayBlockingQueue<>(load.depth() + 1);
  }

  /** Sends commands until told to stop. */
  void write(@Nullable String password, BooleanSupplier stop)
      throws IOException, InterruptedException {
    try {
      if (password != null) {
        send(new CommandArguments(Protocol.Command.AUTH).add(password), BulkClient::isOk);
      }
      if (load.appends()) {
        append(stop);
      } else {
        setAndReadBack(stop);
      }
      out.flush();
    } finally {
      expected.add(Optional.empty());
    }
  }

  private void setAndReadBack(BooleanSupplier stop) throws IOException, InterruptedException {
    long count = 0;
    do {
      set(count++, filler.length);
    } while (!stop.getAsBoolean());
    for (long i = Math.max(0, count - load.keysPerConnection()); i < count; i++) {
      long serial = i;
      send(
          new CommandArguments(Protocol.Command.GET).add(key(serial)),
          reply -> isValue(reply, serial));
    }
  }

  private void append(BooleanSupplier stop) throws IOException, InterruptedException {
    int base =
        Math.min(load.valueBytes(), Entry.VALUE_LENGTH_MAX - APPENDS_PER_VALUE * SUFFIX.length);
    do {
      set(0, base - Long.BYTES);
      for (long i = 1; i <= APPENDS_PER_VALUE && !stop.getAsBoolean(); i++) {
        Long length = base + i * SUFFIX.length;
        send(new CommandArguments(Protocol.Command.APPEND).add(key(0)).add(SUFFIX), length::equals);
      }
    } while (!stop.getAsBoolean());
  }

  /** Streams the shared filler, so that many connections with large values need little memory. */
  private void set(long serial, int fillerBytes) throws IOException, InterruptedException {
    expect(BulkClient::isOk);
    String key = key(serial);
    out.write(("*3\r\n$3\r\nSET\r\n$" + key.length() + "\r\n" + key + "\r\n$").getBytes(US_ASCII));
    out.writeIntCrLf(fillerBytes + Long.BYTES);
    out.write(filler, 0, fillerBytes);
    out.write(ByteBuffer.allocate(Long.BYTES).putLong(serial).array());
    out.writeCrLf();
  }

  private String key(long serial) {
    return prefix + serial % load.keysPerConnection();
  }

  private boolean isValue(Object reply, long serial) {
    return reply instanceof byte[] value
        && value.length == load.valueBytes()
        && Arrays.equals(value, 0, filler.length, filler, 0, filler.length)
        && ByteBuffer.wrap(value).getLong(filler.length) == serial;
  }

  private static boolean isOk(Object reply) {
    return reply instanceof byte[] status && Arrays.equals(status, OK);
  }

  private void send(CommandArguments command, Predicate<Object> check)
      throws IOException, InterruptedException {
    expect(check);
    Protocol.sendCommand(out, command);
  }

  private void expect(Predicate<Object> check) throws IOException, InterruptedException {
    if (!window.tryAcquire()) {
      out.flush();
      if (!window.tryAcquire(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new IOException("no reply within a minute");
      }
    }
    expected.add(Optional.of(check));
  }

  /**
   * Checks replies until the writer has finished; closes the connection, which also ends the
   * writer.
   */
  void read() throws IOException, InterruptedException {
    try (socket) {
      RedisInputStream in = new RedisInputStream(socket.getInputStream(), 1 << 16);
      for (var check = expected.take(); check.isPresent(); check = expected.take()) {
        try {
          if (!check.get().test(Protocol.read(in, NO_PUSHES))) {
            tally.error("wrong reply");
          }
        } catch (JedisDataException refused) {
          tally.error(String.valueOf(refused.getMessage()));
        }
        tally.answered();
        window.release();
      }
    }
  }
}
