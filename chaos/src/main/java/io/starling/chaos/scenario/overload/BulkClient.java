package io.starling.chaos.scenario.overload;

import io.starling.chaos.harness.process.Address;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.storage.entry.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One connection that writes as fast as its socket allows while it reads the replies, as {@code
 * redis-cli --pipe} does. At the end it reads every key back in the same pipeline.
 */
final class BulkClient {
  static final int TIMEOUT_MILLIS = 60_000;
  private static final int APPENDS_PER_VALUE = 1_000;
  private static final String SUFFIX = "\0".repeat(100);

  private final BulkLoad load;
  private final String prefix;
  private final byte[] filler;
  private final LoadTally tally;
  private final RespClient client;
  private final Semaphore window;

  /** The check of each unanswered command; empty marks the end. */
  private final BlockingQueue<Optional<Predicate<Reply>>> expected;

  /**
   * @param filler what every value holds before its serial number
   */
  BulkClient(Address node, BulkLoad load, int number, byte[] filler, LoadTally tally)
      throws IOException {
    this.load = load;
    this.prefix = (load.oneTag() ? "{bulk}" : "bulk") + number + ":";
    this.filler = filler;
    this.tally = tally;
    this.client =
        RespClient.connect(
            Endpoint.plain(new HostAndPort(node.host(), node.port()), null),
            Duration.ofMillis(TIMEOUT_MILLIS));
    this.window = new Semaphore(load.depth());
    this.expected = new ArrayBlockingQueue<>(load.depth() + 1);
  }

  /** Sends commands until told to stop. */
  void write(@Nullable String password, BooleanSupplier stop)
      throws IOException, InterruptedException {
    try {
      if (password != null) {
        send(RespClient.words("AUTH", password), Reply.OK::equals);
      }
      if (load.appends()) {
        append(stop);
      } else {
        setAndReadBack(stop);
      }
      client.flush();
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
      send(RespClient.words("GET", key(serial)), reply -> isValue(reply, serial));
    }
  }

  private void append(BooleanSupplier stop) throws IOException, InterruptedException {
    int base =
        Math.min(load.valueBytes(), Entry.VALUE_LENGTH_MAX - APPENDS_PER_VALUE * SUFFIX.length());
    do {
      set(0, base - Long.BYTES);
      for (long i = 1; i <= APPENDS_PER_VALUE && !stop.getAsBoolean(); i++) {
        Reply length = Reply.number(base + i * SUFFIX.length());
        send(RespClient.words("APPEND", key(0), SUFFIX), length::equals);
      }
    } while (!stop.getAsBoolean());
  }

  /** Streams the shared filler, so that many connections with large values need little memory. */
  private void set(long serial, int fillerBytes) throws IOException, InterruptedException {
    expect(Reply.OK::equals);
    client.sendInParts(
        RespClient.words("SET", key(serial)),
        ByteBuffer.wrap(filler, 0, fillerBytes),
        ByteBuffer.allocate(Long.BYTES).putLong(0, serial));
  }

  private String key(long serial) {
    return prefix + serial % load.keysPerConnection();
  }

  private boolean isValue(Reply reply, long serial) {
    return reply instanceof Reply.Bulk(byte[] value)
        && value.length == load.valueBytes()
        && Arrays.equals(value, 0, filler.length, filler, 0, filler.length)
        && ByteBuffer.wrap(value).getLong(filler.length) == serial;
  }

  private void send(List<byte[]> command, Predicate<Reply> check)
      throws IOException, InterruptedException {
    expect(check);
    client.send(command);
  }

  private void expect(Predicate<Reply> check) throws IOException, InterruptedException {
    if (!window.tryAcquire()) {
      client.flush();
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
    try (client) {
      for (var check = expected.take(); check.isPresent(); check = expected.take()) {
        Reply reply = client.read();
        if (reply instanceof Reply.Failure failure) {
          tally.error(failure.line());
        } else if (!check.get().test(reply)) {
          tally.error("wrong reply");
        }
        tally.answered();
        window.release();
      }
    }
  }
}
