package io.starling.chaos.harness.process;

import static io.starling.chaos.harness.process.LibC.LIBC;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A network interface whose packets are read and written here (tun, see the kernel's
 * networking/tuntap). It is gone on close, and with this process. Needs root.
 */
final class Tunnel implements AutoCloseable {
  /** Of a packet, at most; larger than on a wire, for each costs two system calls. */
  static final int BYTES_MAX = 9_000;

  static final String DEVICE = "/dev/net/tun";

  private static final int READ_WRITE_CLOSE_ON_EXEC = 0x80002;
  private static final long SET_INTERFACE = 0x400454ca;
  private static final int NAME_BYTES = 16;
  private static final int REQUEST_BYTES = 40;

  /** IFF_TUN | IFF_NO_PI: whole IP packets, and nothing before them. */
  private static final int FLAGS = 0x1001;

  private final int file;

  private Tunnel(int file) {
    this.file = file;
  }

  /**
   * @param name of the interface, shorter than 16 characters
   * @throws IOException if the machine refuses
   */
  static Tunnel open(String name) throws IOException {
    int file = LIBC.open(DEVICE, READ_WRITE_CLOSE_ON_EXEC);
    if (file < 0) {
      throw new IOException(DEVICE + " cannot be opened");
    }
    byte[] request = Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), REQUEST_BYTES);
    request[NAME_BYTES] = (byte) FLAGS;
    request[NAME_BYTES + 1] = (byte) (FLAGS >>> Byte.SIZE);
    if (LIBC.ioctl(file, SET_INTERFACE, request) < 0) {
      int _ = LIBC.close(file);
      throw new IOException("cannot create network interface " + name);
    }
    return new Tunnel(file);
  }

  /**
   * Waits for the next packet that is sent into the interface.
   *
   * @return its size; not above 0 when the interface is gone
   */
  int read(byte[] packet) {
    return (int) LIBC.read(file, packet, packet.length);
  }

  /** Lets a packet arrive at the interface. One that is refused is lost, as on any network. */
  void write(byte[] packet, int size) {
    long _ = LIBC.write(file, packet, size);
  }

  /** To be called when the interface was deleted: until then a read may wait on it. */
  @Override
  public void close() {
    int _ = LIBC.close(file);
  }
}
