package io.starling.node.importing.live;

import io.starling.node.remote.FastInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A private temporary file. On Unix it has no name, so even a killed process leaves nothing behind.
 */
final class ScratchFile implements AutoCloseable {
  private final FileChannel channel;

  ScratchFile(Path directory) throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile(directory, "starling-import", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  FileChannel channel() {
    return channel;
  }

  /** Empties the file. The stream is not buffered. */
  OutputStream overwrite() throws IOException {
    return Channels.newOutputStream(channel.truncate(0));
  }

  /** A buffered stream from the start. It replaces all earlier streams. */
  InputStream read() throws IOException {
    return new FastInput(Channels.newInputStream(channel.position(0)));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
