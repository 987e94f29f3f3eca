package io.starling.node.client.io;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.net.SocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node's end of a client's socket. Used in its loop unless noted. */
public interface ClientSocket {
  ByteBufAllocator allocator();

  /**
   * Takes over output, which leaves with the next {@link #flush}.
   *
   * @param sent is told whether the bytes have left
   */
  void write(ByteBuf bytes, @Nullable Consumer<Boolean> sent);

  void flush();

  /** The size of the writes that have not left completely. */
  long unsentBytes();

  /** How much of the first of those has left. */
  long partlySentBytes();

  /** Starts or stops the delivery of input. */
  void setReading(boolean wanted);

  /**
   * Closes it without losing what was written.
   *
   * @param inputEnded whether the client has closed its half already
   */
  void closeAfterOutput(boolean inputEnded);

  void close();

  // From any thread.

  /** Whether the client has read most of its output. */
  boolean isWritable();

  boolean isOpen();

  SocketAddress remoteAddress();

  SocketAddress localAddress();
}
