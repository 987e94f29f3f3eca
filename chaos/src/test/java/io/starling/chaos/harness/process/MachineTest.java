package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.storage.directory.BootId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MachineTest {
  private static final List<String> BOOT_ID = List.of("cat", "/proc/sys/kernel/random/boot_id");

  @TempDir private Path directory;

  private String seenBy(Machine machine, List<String> command) throws IOException {
    List<String> all = new ArrayList<>(machine.prefix());
    all.addAll(command);
    return HostCommand.run(all.toArray(String[]::new)).strip();
  }

  @Test
  void hasAnotherBootIdAfterEachRebootAndTheRealOneStays() throws IOException {
    OwnDisk.obstacle().ifPresent(why -> assumeTrue(false, why));
    String real = BootId.ofThisMachine().current().orElseThrow();
    Machine machine = new Machine(directory.resolve("node"));
    assertEquals(real, seenBy(machine, BOOT_ID));
    machine.reboot();
    String first = seenBy(machine, BOOT_ID);
    machine.reboot();
    assertNotEquals(real, first);
    assertNotEquals(first, seenBy(machine, BOOT_ID));
    assertEquals(real, BootId.ofThisMachine().current().orElseThrow());
  }

  @Test
  void tellsWhatOthersOnItsHostHaveTaken() throws IOException {
    OwnDisk.obstacle().ifPresent(why -> assumeTrue(false, why));
    Machine machine = new Machine(directory.resolve("node"));
    machine.reboot();
    machine.shareHost();
    assertEquals(0, stolenTicks(machine));
    machine.stolen(12_345_678_900L);
    assertEquals(1_234, stolenTicks(machine));
    assertNotEquals(BootId.ofThisMachine().current().orElseThrow(), seenBy(machine, BOOT_ID));
  }

  private long stolenTicks(Machine machine) throws IOException {
    List<String> steal = List.of("awk", "NR == 1 { print $9 }", "/proc/stat");
    return Long.parseLong(seenBy(machine, steal));
  }
}
