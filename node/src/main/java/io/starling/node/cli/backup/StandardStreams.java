package io.starling.node.cli.backup;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the file name {@code -} stands for. */
record StandardStreams(InputStream in, OutputStream out) {

  /** Unlike {@link System#out}, this output reports a closed pipe or a full disk. */
  static StandardStreams ofProcess() {
    return new StandardStreams(System.in, new FileOutputStream(FileDescriptor.out));
  }

  static boolean isMeantBy(Path file) {
    return file.toString().equals("-");
  }

  /** Known on Linux only. */
  static boolean isTerminal(int descriptor) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
          .toString()
          .matches("/dev/(pts/|tty).*");
    } catch (IOException | UnsupportedOperationException unknown) {
      return false;
    }
  }
}
