package io.starling.node.client.keys;

import io.starling.node.command.Command;
import io.starling.storage.id.HashSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds, of any number of keys, the one or two that show whether all are in one slot. */
public final class SlotWitnesses {
  private final List<byte[]> keys = new ArrayList<>(2);
  private int firstSlot;

  /** Of the keys of one command. */
  public static List<byte[]> of(Command command, List<byte[]> arguments) {
    SlotWitnesses witnesses = new SlotWitnesses();
    witnesses.add(command, arguments, key -> {});
    return witnesses.keys();
  }

  /**
   * @param visitor is shown each key
   */
  public void add(Command command, List<byte[]> arguments, Consumer<byte[]> visitor) {
    for (byte[] key : command.keys().viewOf(arguments)) {
      add(key);
      visitor.accept(key);
    }
  }

  private void add(byte[] key) {
    int slot = HashSlot.of(key);
    if (keys.isEmpty()) {
      firstSlot = slot;
      keys.add(key);
    } else if (keys.size() == 1 && slot != firstSlot) {
      keys.add(key);
    }
  }

  /** The first key, and the first that is in another slot. */
  public List<byte[]> keys() {
    return keys;
  }
}
