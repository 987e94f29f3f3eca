package io.starling.chaos.harness.traffic;

import io.starling.chaos.harness.process.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;

/** A non-blocking connection that sends {@code GET} and {@code SET ... GET}, and reads replies. */
final class Pipeline implements AutoCloseable {
  static final int IN_FLIGHT_MAX = 512;

  private static final int BUFFER_BYTES = 256 << 10;
  private static final int FRAMING_BYTES_MAX = 128;
  private static final int CONNECT_MILLIS_MAX = 2_000;
  private static final long REPLY_NANOS_MAX = 10_000_000_000L;
  private static final byte[] ASKING = ascii("*1\r\n$6\r\nASKING\r\n");
  private static final byte[] GET =
      ascii("*2\r\n$3\r\nGET\r\n$" + VersionedKeys.NAME_BYTES + "\r\n");
  private static final byte[] SET =
      ascii("*4\r\n$3\r\nSET\r\n$" + VersionedKeys.NAME_BYTES + "\r\n");
  private static final byte[] SET_END = ascii("\r\n$3\r\nGET\r\n");
  private static final byte[] LINE_END = ascii("\r\n");

  /** Gets exactly one call for each request that was added. */
  interface Replies {
    void value(Request request, int version);

    /** An error reply without its sign, or a problem of the connection in brackets. */
    void error(Request request, String text);
  }

  private final VersionedKeys keys;
  private final Replies replies;
  private final byte[] valueStart;
  private final SocketChannel channel;
  private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final ArrayDeque<Request> inFlight = new ArrayDeque<>();

  /** Connects, and attaches itself to its key of the selector. */
  Pipeline(Address address, Selector selector, VersionedKeys keys, Replies replies)
      throws IOException {
    this.keys = keys;
    this.replies = replies;
    valueStart = ascii("\r\n$" + keys.valueBytes() + "\r\n");
    channel = SocketChannel.open();
    try {
      channel
          .socket()
          .connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS_MAX);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
    } catch (IOException refused) {
      channel.close();
      throw new IOException("cannot connect to " + address + ": " + refused.getMessage(), refused);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  boolean hasRoom() {
    return inFlight.size() < IN_FLIGHT_MAX
        && out.remaining() >= keys.valueBytes() + FRAMING_BYTES_MAX;
  }

  void add(Request request) {
    if (request.asking) {
      out.put(ASKING);
    }
    keys.putName(request.key, out.put(request.write ? SET : GET));
    if (request.write) {
      keys.putValue(request, out.put(valueStart));
    }
    out.put(request.write ? SET_END : LINE_END);
    inFlight.addLast(request);
  }

  /** Writes what the socket takes, and closes a connection whose oldest request has timed out. */
  void flush(long nowNanos) throws IOException {
    if (!inFlight.isEmpty() && nowNanos - inFlight.getFirst().dueNanos > REPLY_NANOS_MAX) {
      abort("(timeout)");
    } else if (isOpen() && out.position() > 0) {
      try {
        channel.write(out.flip());
        out.compact();
      } catch (IOException broken) {
        abort("(disconnected)");
      }
    }
  }

  /** Reads once, and passes on the replies that are complete. */
  void receive() throws IOException {
    if (!read()) {
      abort("(disconnected)");
      return;
    }
    in.flip();
    for (int next = takeReply(); next >= 0; next = takeReply()) {
      in.position(next);
    }
    in.compact();
  }

  private boolean read() {
    try {
      return channel.read(in) >= 0;
    } catch (IOException broken) {
      return false;
    }
  }

  /** Returns where the next reply begins, or -1 if this one is incomplete. */
  private int takeReply() throws IOException {
    int start = in.position();
    int lineEnd = start;
    while (lineEnd < in.limit() && in.get(lineEnd) != '\r') {
      lineEnd++;
    }
    int body = lineEnd + LINE_END.length;
    if (body > in.limit()) {
      return -1;
    }
    Request request = inFlight.peekFirst();
    byte type = in.get(start);
    if (request == null || (!request.asking && type != '$' && type != '-')) {
      throw new IOException("unexpected reply: " + text(start, lineEnd));
    }
    if (request.asking) {
      request.asking = false;
    } else if (type == '-') {
      replies.error(inFlight.removeFirst(), text(start + 1, lineEnd));
    } else if (in.get(start + 1) == '-') {
      replies.value(inFlight.removeFirst(), VersionedKeys.ABSENT);
    } else {
      return takeValue(request.key, number(start + 1, lineEnd), body);
    }
    return body;
  }

  private int takeValue(int key, int length, int from) {
    int end = from + length + LINE_END.length;
    if (end > in.limit()) {
      return -1;
    }
    replies.value(inFlight.removeFirst(), keys.versionOf(key, in, from, length));
    return end;
  }

  private int number(int from, int to) {
    int number = 0;
    for (int at = from; at < to; at++) {
      number = 10 * number + in.get(at) - '0';
    }
    return number;
  }

  private String text(int from, int to) {
    byte[] bytes = new byte[to - from];
    in.get(from, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private void abort(String reason) throws IOException {
    close();
    while (!inFlight.isEmpty()) {
      replies.error(inFlight.removeFirst(), reason);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
