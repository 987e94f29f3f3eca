package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.load.DiskTraffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTrafficSensorTest {
  @TempDir Path root;

  private long owed;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  @Test
  void followsTheKernelAndKeepsItsCountWhenAReadFails() throws IOException {
    write("proc/self/io", "read_bytes: 0\nwrite_bytes: 0\n");
    DiskTrafficSensor sensor = new DiskTrafficSensor(root, () -> 1000, () -> owed);
    write("proc/self/io", "wchar: 1\nread_bytes: 2\nwrite_bytes: 3\ncancelled_write_bytes: 4\n");
    assertEquals(new DiskTraffic(2, 3), sensor.read(false));
    Files.delete(root.resolve("proc/self/io"));
    assertEquals(new DiskTraffic(2, 3), sensor.read(false));
  }

  @Test
  void leavesOutWhatScratchWorkWrites() throws IOException {
    write("proc/self/io", "read_bytes: 1\nwrite_bytes: 10\n");
    DiskTrafficSensor sensor = new DiskTrafficSensor(root, () -> 1000, () -> owed);
    write("proc/self/io", "read_bytes: 5\nwrite_bytes: 500\n");
    assertEquals(new DiskTraffic(1, 10), sensor.read(true));
    write("proc/self/io", "read_bytes: 6\nwrite_bytes: 600\n");
    assertEquals(new DiskTraffic(1, 10), sensor.read(false));
    write("proc/self/io", "read_bytes: 7\nwrite_bytes: 610\n");
    assertEquals(new DiskTraffic(2, 20), sensor.read(false));
  }

  @Test
  void countsBufferedChangesAtOnceAndNotAgainWhenTheyAreWritten() throws IOException {
    write("proc/self/io", "read_bytes: 0\nwrite_bytes: 10\n");
    DiskTrafficSensor sensor = new DiskTrafficSensor(root, () -> 1000, () -> owed);
    owed = 300;
    assertEquals(310, sensor.read(false).writtenBytes());

    owed = 0;
    write("proc/self/io", "read_bytes: 0\nwrite_bytes: 250\n");
    assertEquals(310, sensor.read(false).writtenBytes());
    write("proc/self/io", "read_bytes: 0\nwrite_bytes: 260\n");
    assertEquals(320, sensor.read(false).writtenBytes());
  }

  @Test
  void estimatesFromTheJournalWithoutAKernelCount() {
    assertEquals(
        new DiskTraffic(0, 2000), new DiskTrafficSensor(root, () -> 1000, () -> owed).read(false));
  }
}
