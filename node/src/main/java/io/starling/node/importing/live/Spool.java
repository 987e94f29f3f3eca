package io.starling.node.importing.live;

import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** A bounded queue of bytes in a file, for one writing and one reading thread. */
final class Spool extends InputStream {
  private static final long WAIT_MILLIS = 100;

  private final FileChannel file;
  private final long capacity;
  private long head;
  private long size;
  private @Nullable String failure;

  Spool(FileChannel file, long capacity) {
    this.file = file;
    this.capacity = capacity;
  }

  /** Takes what fits of the bytes, after a short wait if the spool is full. */
  synchronized void offer(ByteBuffer bytes) throws IOException {
    if (isFull()) {
      pause();
    }
    long tail = (head + size) % capacity;
    int room = (int) Math.min(bytes.remaining(), Math.min(capacity - size, capacity - tail));
    int taken;
    try {
      taken = file.write(bytes.slice(bytes.position(), room), tail);
    } catch (IOException e) {
      throw new ImportStoppedException("cannot write to --spool-dir: " + e.getMessage());
    }
    bytes.position(bytes.position() + taken);
    size += taken;
    notifyAll();
  }

  synchronized boolean isFull() {
    return size == capacity;
  }

  /** The reader gets this failure after the last byte. */
  synchronized void fail(String reason) {
    failure = reason;
    notifyAll();
  }

  synchronized boolean hasFailed() {
    return failure != null;
  }

  /** Waits briefly if the spool is empty. */
  synchronized void awaitBytes() throws IOException {
    if (size == 0) {
      if (failure != null) {
        throw new ImportStoppedException(failure);
      }
      pause();
    }
  }

  @Override
  public synchronized int read(byte[] into, int offset, int length) throws IOException {
    while (size == 0 && length > 0) {
      awaitBytes();
    }
    int count =
        file.read(
            ByteBuffer.wrap(into, offset, (int) Math.min(length, Math.min(size, capacity - head))),
            head);
    size -= count;
    // Starting over keeps the file small while the reader keeps up.
    head = size == 0 ? 0 : (head + count) % capacity;
    notifyAll();
    return count;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @SuppressWarnings("WaitNotInLoop") // The callers loop, and have other work between waits.
  private void pause() throws IOException {
    try {
      wait(WAIT_MILLIS);
    } catch (InterruptedException e) {
      throw Retry.interrupted();
    }
  }
}
