package io.starling.node.bench;

import io.starling.node.command.reply.Reply;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.storage.id.HashSlot;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Which node serves which slot, as far as it is known. Shared by all clients; any thread. */
final class SlotOwners {
  private final AtomicReferenceArray<@Nullable HostAndPort> owners =
      new AtomicReferenceArray<>(HashSlot.COUNT);

  /** Learns from the answer to CLUSTER SLOTS; what is not understood is left out. */
  void learn(Reply slots) {
    if (slots instanceof Reply.Array ranges) {
      ranges.items().forEach(this::learnRange);
    }
  }

  private void learnRange(Reply range) {
    if (range instanceof Reply.Array(var parts)
        && parts.size() >= 3
        && parts.get(0) instanceof Reply.Number(long first)
        && parts.get(1) instanceof Reply.Number(long last)
        && parts.get(2) instanceof Reply.Array(var node)
        && node.size() >= 2
        && node.get(0) instanceof Reply.Bulk host
        && node.get(1) instanceof Reply.Number(long port)) {
      HostAndPort owner = new HostAndPort(RespClient.text(host), Math.toIntExact(port));
      for (int slot = Math.toIntExact(first); slot <= last; slot++) {
        owners.set(slot, owner);
      }
    }
  }

  /**
   * Learns from a redirection.
   *
   * @param text such as {@code MOVED 3999 127.0.0.1:7379}
   * @return the node that it names; null if it names none
   */
  @Nullable HostAndPort learn(String text) {
    HostAndPort owner = named(text);
    if (owner == null) {
      return null;
    }
    try {
      owners.set(Integer.parseInt(text.split(" ", 3)[1]), owner);
      return owner;
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      return null;
    }
  }

  /** The node that a redirection names; null if it names none. */
  static @Nullable HostAndPort named(String text) {
    String[] words = text.split(" ", 4);
    int colon = words.length < 3 ? -1 : words[2].lastIndexOf(':');
    if (colon <= 0) {
      return null;
    }
    try {
      int port = Integer.parseInt(words[2].substring(colon + 1));
      return new HostAndPort(words[2].substring(0, colon), port);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  @Nullable HostAndPort ownerOf(byte[] key) {
    return owners.get(HashSlot.of(key));
  }
}
