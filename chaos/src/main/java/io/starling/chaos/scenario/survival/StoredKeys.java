package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Filling;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.workload.ClientPool;
import java.io.IOException;
import java.util.List;

/** Keys that a scenario writes before it begins, and expects to find at its end. */
final class StoredKeys {
  private static final int LOADERS = 16;

  private final Arena arena;
  private final Registers registers;

  StoredKeys(Arena arena, Entries entries) {
    this.arena = arena;
    this.registers = new Registers(entries);
  }

  Registers registers() {
    return registers;
  }

  void write() throws IOException, InterruptedException {
    try (ClientPool loaders = loaders()) {
      new Filling(registers, loaders.clients()).write();
    }
  }

  Check readBack() throws IOException, InterruptedException {
    try (ClientPool loaders = loaders()) {
      long unread = new Filling(registers, loaders.clients()).read();
      return new Check(
          "the keys stored at the start are intact",
          unread == 0 && registers.wrongAnswers() == 0,
          "%,d keys; %,d unreadable, %,d wrong replies"
              .formatted(registers.entries().total(), unread, registers.wrongAnswers()));
    }
  }

  private ClientPool loaders() {
    List<Address> addresses =
        arena.cluster().members().stream()
            .map(node -> node.server().address(ClientPort.ANY_KEY))
            .toList();
    return arena.clients(addresses, ClientPort.ANY_KEY, LOADERS);
  }
}
