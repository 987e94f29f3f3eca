package io.starling.node.client.keys;

import io.starling.node.command.Command;
import io.starling.storage.id.HashSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Finds, of any number of keys, the one or two that show whether all are in one slot. */
public final class SlotWitnesses {
  private final List<byte[]> keys = new ArrayList<>(2);
  private int firstSlot;

  /** Of the keys of one command. */
  public static List<byte[]> of(Command command, List<byte[]> arguments) {
    SlotWitnesses witnesses = new SlotWitnesses();
    witnesses.add(command, arguments, slot -> {});
    return witnesses.keys();
  }

  /**
   * @param slots is told the slot of each key
   */
  public void add(Command command, List<byte[]> arguments, IntConsumer slots) {
    for (byte[] key : command.keys().viewOf(arguments)) {
      slots.accept(add(key));
    }
  }

  private int add(byte[] key) {
    int slot = HashSlot.of(key);
    if (keys.isEmpty()) {
      firstSlot = slot;
      keys.add(key);
    } else if (keys.size() == 1 && slot != firstSlot) {
      keys.add(key);
    }
    return slot;
  }

  /** The first key, and the first that is in another slot. */
  public List<byte[]> keys() {
    return keys;
  }
}
