package io.starling.chaos.harness.process;

import static io.starling.chaos.harness.process.LibC.LIBC;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A disk of a fixed size in the place of a directory, which can be full, and can lose power. Needs
 * root. It is taken away on close, or when the JVM ends; what was on it stays in a file beside the
 * directory.
 *
 * <p>It is an ext4 on a loop device. Losing power is the kernel's own way of testing that (the
 * {@code godown} of xfstests): from one moment to the next nothing more reaches the device, so that
 * it holds what was synced, and of everything else what the kernel happened to have written.
 */
public final class OwnDisk implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int MEBIBYTES_MIN = 32;
  private static final int DIRECTORY_CLOSE_ON_EXEC = 0x90000;

  /** EXT4_IOC_SHUTDOWN, with EXT4_GOING_FLAGS_NOLOGFLUSH: not even its journal is written. */
  private static final long SHUT_DOWN = 0x8004587dL;

  private static final int AT_ONCE = 2;

  private final Path directory;
  private final Path image;
  private final Borrowed mount;

  private OwnDisk(Path directory) {
    this.directory = directory;
    this.image = directory.resolveSibling(directory.getFileName() + ".ext4");
    this.mount = Borrowed.mount(directory);
  }

  /** Why there can be none here; empty if there can. */
  public static Optional<String> obstacle() {
    try (TemporaryDirectory place = TemporaryDirectory.create("starling-disk");
        OwnDisk disk = mount(place.path().resolve("disk"), MEBIBYTES_MIN)) {
      disk.losePower();
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot mount a test disk: " + refused.getMessage());
    }
  }

  /**
   * @param directory which it takes the place of; made if it is not there
   * @throws IOException if the machine refuses
   */
  public static OwnDisk mount(Path directory, int mebibytes) throws IOException {
    Files.createDirectories(directory);
    OwnDisk disk = new OwnDisk(directory);
    String image = disk.image.toString();
    HostCommand.run("truncate", "--size=" + mebibytes + "M", image);
    String lazy = "lazy_itable_init=1,lazy_journal_init=1,nodiscard";
    HostCommand.run(TIMEOUT, "mkfs.ext4", "-q", "-F", "-m", "0", "-E", lazy, image);
    AtExit.add(disk.mount);
    disk.mount();
    Files.delete(directory.resolve("lost+found"));
    return disk;
  }

  private void mount() throws IOException {
    HostCommand.run(TIMEOUT, "mount", "-o", "loop", image.toString(), directory.toString());
  }

  /** Takes what is free but for so many bytes. */
  public void fill(long bytesLeft) throws IOException {
    long taken = Files.exists(filler()) ? Files.size(filler()) : 0;
    long size = taken + directory.toFile().getUsableSpace() - bytesLeft;
    if (size > taken) {
      HostCommand.run(TIMEOUT, "fallocate", "--length", Long.toString(size), filler().toString());
    }
  }

  /** Gives back what was taken. */
  public void empty() throws IOException {
    Files.deleteIfExists(filler());
  }

  private Path filler() {
    return directory.resolve("filler");
  }

  /** Nothing more is written, and what was not yet is gone, though processes may still see it. */
  public void losePower() throws IOException {
    int file = LIBC.open(directory.toString(), DIRECTORY_CLOSE_ON_EXEC);
    byte[] how = ByteBuffer.allocate(4).order(ByteOrder.nativeOrder()).putInt(AT_ONCE).array();
    int answer = LIBC.ioctl(file, SHUT_DOWN, how);
    int _ = LIBC.close(file);
    if (answer < 0) {
      throw new IOException(directory + ": file system shutdown failed");
    }
  }

  /** It is there again, with what it holds. Only while nobody uses it. */
  public void regainPower() throws IOException {
    HostCommand.run(TIMEOUT, "umount", directory.toString());
    mount();
  }

  @Override
  public void close() {
    mount.run();
    AtExit.remove(mount);
  }
}
