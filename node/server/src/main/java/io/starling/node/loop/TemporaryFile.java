package io.starling.node.loop;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.transaction.Worker;
import io.starling.storage.chronicle.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The scratch file of a large request. It is unlinked at once, so a crash leaves nothing behind.
 */
final class TemporaryFile implements Worker.ScratchFile {
  /** It does not grow if less than this is free, so that the journal keeps its room. */
  private static final long FREE_BYTES_MIN = 384L << 20;

  private static final long CHECK_EVERY_BYTES = 16L << 20;

  private final FileChannel file;
  private final DiskSpace space;
  private long checkedBytes;

  private TemporaryFile(FileChannel file, DiskSpace space) {
    this.file = file;
    this.space = space;
  }

  static TemporaryFile in(Path directory) {
    try {
      return new TemporaryFile(
          FileChannel.open(
              Files.createTempFile(directory, "request", ".tmp"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE),
          DiskSpace.of(directory, FREE_BYTES_MIN));
    } catch (IOException e) {
      throw failed(e.toString());
    }
  }

  @Override
  public void write(long position, byte[] bytes, int offset, int length) {
    if (position + length > checkedBytes) {
      if (!space.hasRoomFor(CHECK_EVERY_BYTES)) {
        throw failed("too little disk space");
      }
      checkedBytes = position + length + CHECK_EVERY_BYTES;
    }
    ByteBuffer left = ByteBuffer.wrap(bytes, offset, length);
    try {
      while (left.hasRemaining()) {
        file.write(left, position + left.position() - offset);
      }
    } catch (IOException e) {
      throw failed(e.toString());
    }
  }

  @Override
  public void read(long position, byte[] bytes, int offset, int length) {
    ByteBuffer left = ByteBuffer.wrap(bytes, offset, length);
    try {
      while (left.hasRemaining()) {
        if (file.read(left, position + left.position() - offset) < 0) {
          throw failed("it is truncated");
        }
      }
    } catch (IOException e) {
      throw failed(e.toString());
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static LimitExceededException failed(String cause) {
    return new LimitExceededException(
        ErrorCode.DISKFULL,
        "cannot use the temporary file of a large request: " + cause + "; nothing was changed");
  }
}
