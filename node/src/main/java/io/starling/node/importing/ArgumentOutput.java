package io.starling.node.importing;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;

/** Appends its bytes to a command, as several arguments if they are many. */
final class ArgumentOutput extends OutputStream {
  private static final int ARGUMENT_BYTES_MAX = 1 << 20;

  private final List<byte[]> command;
  private final ByteArrayOutputStream current = new ByteArrayOutputStream();

  ArgumentOutput(List<byte[]> command) {
    this.command = command;
  }

  @Override
  public void write(int octet) {
    cutIfFull();
    current.write(octet);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    int done = 0;
    while (done < length) {
      cutIfFull();
      int count = Math.min(length - done, ARGUMENT_BYTES_MAX - current.size());
      current.write(bytes, offset + done, count);
      done += count;
    }
  }

  private void cutIfFull() {
    if (current.size() == ARGUMENT_BYTES_MAX) {
      close();
    }
  }

  /** Adds the last argument. */
  @Override
  public void close() {
    command.add(current.toByteArray());
    current.reset();
  }
}
