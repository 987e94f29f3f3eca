package io.starling.storage.keyspace;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Write;
import io.starling.storage.record.EncodedEntries;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An intent or a commit record, as its stored key names it.
 *
 * <pre>
 * PREFIX  'I'  id:16  anchor:4       part:1   a part of an intent
 * PREFIX  'C'  id:16  participant:4  0        a commit record
 * </pre>
 *
 * @param peer the other segment: the anchor of an intent, or the participant that a commit record
 *     is kept for
 */
public record TransactionRecord(Kind kind, TransactionId id, int peer) {
  public enum Kind {
    INTENT('I'),
    COMMIT('C');
    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }
  }

  private static final int BODY_BYTES = 2 * Long.BYTES + Integer.BYTES + 1;

  public static TransactionRecord intent(TransactionId id, int anchor) {
    return new TransactionRecord(Kind.INTENT, id, anchor);
  }

  public static TransactionRecord commit(TransactionId id, int participant) {
    return new TransactionRecord(Kind.COMMIT, id, participant);
  }

  /** The record whose first part has this key; null for any other key. */
  public static @Nullable TransactionRecord of(Key stored) {
    if (stored.length() != StoredKeys.BODY_AT + BODY_BYTES || !StoredKeys.isReserved(stored)) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored.bytes()).position(StoredKeys.KIND_AT);
    byte letter = in.get();
    TransactionId id = new TransactionId(in.getLong(), in.getLong());
    int peer = in.getInt();
    if (in.get() != 0) {
      return null;
    }
    if (letter == Kind.INTENT.letter) {
      return intent(id, peer);
    }
    return letter == Kind.COMMIT.letter ? commit(id, peer) : null;
  }

  /** Whether this is the key of a part of an intent, other than the first. */
  public static boolean isLaterPart(Key stored) {
    return stored.length() == StoredKeys.BODY_AT + BODY_BYTES
        && StoredKeys.isReserved(stored)
        && stored.bytes()[StoredKeys.KIND_AT] == Kind.INTENT.letter
        && of(stored) == null;
  }

  /** Whether other segments rely on a write, so that it must be on disk before it commits. */
  public static boolean requiresSync(Write write) {
    if (write instanceof Write.Put put
        && !(put.entries() instanceof EncodedEntries encoded && !encoded.hasSystemEntry())) {
      for (int i = 0; i < put.entries().size(); i++) {
        Write.KeyedEntry each = put.entries().get(i);
        if (each.entry().header().type() == ValueType.SYSTEM
            && (each.key().equals(StoredKeys.SYNC_MARK) || of(each.key()) != null)) {
          return true;
        }
      }
    }
    return false;
  }

  public Key key() {
    return keyOfPart(0);
  }

  public Key keyOfPart(int part) {

    return Key.of(
        StoredKeys.reserved(kind.letter, BODY_BYTES)
            .putLong(id.driver())
            .putLong(id.attempt())
            .putInt(peer)
            .put((byte) part)
            .array());
  }
}
