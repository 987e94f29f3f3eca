package io.starling.node.pubsub;

import io.starling.node.command.Effect;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.EventClass;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A value of {@code notify-keyspace-events}. Immutable. */
public record KeyspaceEvents(String letters) {
  public static final KeyspaceEvents NONE = new KeyspaceEvents("");

  /** What {@code A} stands for. Nothing emits {@code d}, the class of Redis modules. */
  private static final String ALL = "g$lshzxetd";

  private static final String ORDER = ALL + "nKEm";

  /**
   * @throws IllegalArgumentException if a letter is unknown
   */
  public KeyspaceEvents {
    if (letters.chars().anyMatch(letter -> letter != 'A' && ORDER.indexOf(letter) < 0)) {
      throw new IllegalArgumentException("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }
    StringBuilder sorted = new StringBuilder();
    for (int i = 0; i < ORDER.length(); i++) {
      if (letters.indexOf(ORDER.charAt(i)) >= 0 || (i < ALL.length() && letters.contains("A"))) {
        sorted.append(ORDER.charAt(i));
      }
    }
    letters = sorted.toString();
  }

  public boolean includes(EventClass eventClass) {
    return !letters.isEmpty() && has(eventClass.letter()) && (has('K') || has('E'));
  }

  /** Gives the publications for an event: none, one or two. */
  public void expand(Effect.KeyEvent event, Consumer<Publication> out) {
    byte[] name = event.name().getBytes(StandardCharsets.US_ASCII);
    byte[] key = event.key().bytes();
    if (includes(event.eventClass()) && has('K')) {
      out.accept(new Publication(channel("keyspace", event.database(), key), name, false));
    }
    if (includes(event.eventClass()) && has('E')) {
      out.accept(new Publication(channel("keyevent", event.database(), name), key, false));
    }
  }

  private boolean has(char letter) {
    return letters.indexOf(letter) >= 0;
  }

  private static byte[] channel(String family, int database, byte[] suffix) {
    byte[] prefix = ("__" + family + "@" + database + "__:").getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(prefix.length + suffix.length).put(prefix).put(suffix).array();
  }

  /** As CONFIG GET shows it. */
  @Override
  public String toString() {
    return letters.replace(ALL, "A");
  }
}
