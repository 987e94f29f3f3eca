package io.starling.node.remote;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;

/** Repeats a read from a socket that has timed out, as long as a {@link Patience} says so. */
final class PatientInput extends FilterInputStream {
  private final Patience patience;

  PatientInput(InputStream socket, Patience patience) {
    super(socket);
    this.patience = patience;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    for (int timeouts = 1; ; timeouts++) {
      try {
        return in.read(target, offset, length);
      } catch (SocketTimeoutException silent) {
        if (!patience.waitsOn(timeouts)) {
          throw silent;
        }
      }
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }
}
