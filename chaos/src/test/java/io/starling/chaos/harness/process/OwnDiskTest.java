package io.starling.chaos.harness.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs root, and a loop device. */
final class OwnDiskTest {
  @TempDir private Path place;

  @BeforeEach
  void lookForMeans() {
    OwnDisk.obstacle().ifPresent(why -> assumeTrue(false, why));
  }

  @Test
  void hasAfterPowerLossWhatWasSyncedAndNothingElse() throws IOException {
    Path directory = place.resolve("disk");
    try (OwnDisk disk = OwnDisk.mount(directory, 32)) {
      Path file = directory.resolve("file");
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.wrap("synced".getBytes(UTF_8)));
        channel.force(true);
        channel.write(ByteBuffer.wrap(", and not".getBytes(UTF_8)));
        disk.losePower();
        assertThrows(IOException.class, () -> channel.force(true));
      }
      disk.regainPower();
      assertEquals("synced", Files.readString(file));
    }
    assertTrue(Files.notExists(directory.resolve("file")), "the disk is not there any more");
  }

  @Test
  void canBeFullAndHaveRoomAgain() throws IOException {
    Path directory = place.resolve("disk");
    try (OwnDisk disk = OwnDisk.mount(directory, 32)) {
      long free = directory.toFile().getUsableSpace();
      disk.fill(/* bytesLeft= */ 0);
      assertThrows(IOException.class, () -> Files.write(directory.resolve("a"), new byte[1 << 16]));
      disk.empty();
      assertTrue(directory.toFile().getUsableSpace() > free / 2);
      Files.write(directory.resolve("b"), new byte[1 << 16]);
    }
  }
}
