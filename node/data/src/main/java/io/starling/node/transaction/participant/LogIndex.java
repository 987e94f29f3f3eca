package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.KeyIndex;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the change of each key is in the log of a transfer, so that it can be read before it is
 * applied. Only the primary that has staged the log has one.
 */
final class LogIndex {
  /** The first page of its part, its offset in the part, and its length. */
  private static final int FIELDS = 3;

  private final KeyIndex keys = new KeyIndex();
  private int[] places = new int[FIELDS];

  /** The share of a part that a full page holds. Only the last page of a part is shorter. */
  private int pageBytes;

  /** Adds the pages of one part, which has nothing but keys. Returns their stored keys. */
  List<Key> add(CommandView view, List<Page> part) {
    ByteString bytes = ByteString.EMPTY;
    for (Page page : part) {
      bytes = bytes.concat(page.getContent().substring(1));
      pageBytes = Math.max(pageBytes, page.getContent().size() - 1);
    }
    List<Key> added = new ArrayList<>();
    int offset = 0;
    for (Changes.KeyChange change :
        Steps.parse(Changes.parser(), bytes.toByteArray()).getKeysList()) {
      Key stored = Intents.storedKey(view, change.getName());
      int at = FIELDS * keys.add(0, stored);
      if (at == places.length) {
        places = Arrays.copyOf(places, 2 * at);
      }
      places[at] = part.getFirst().getNumber();
      places[at + 1] = offset;
      places[at + 2] = CodedOutputStream.computeMessageSize(Changes.KEYS_FIELD_NUMBER, change);
      offset += places[at + 2];
      added.add(stored);
    }
    return added;
  }

  boolean has(Key stored) {
    return keys.find(0, stored) != KeyIndex.ABSENT;
  }

  /** The length of the change of a key, which it must have. */
  int bytesOf(Key stored) {
    return places[FIELDS * keys.find(0, stored) + 2];
  }

  /** A part with only this key, which it must have; null if its pages are gone. */
  @Nullable Changes read(CommandView view, long logFile, Key stored) {
    int at = FIELDS * keys.find(0, stored);
    int end = places[at + 1] + places[at + 2];
    ByteString bytes = ByteString.EMPTY;
    for (int offset = places[at + 1]; offset < end; offset = places[at + 1] + bytes.size()) {
      Key page = StoredKeys.page(logFile, places[at] + offset / pageBytes);
      int from = 1 + offset % pageBytes;
      int to = Math.min(1 + pageBytes, from + end - offset);
      if (view.storedEntries().header(page) == null) {
        return null;
      }
      bytes = bytes.concat(Steps.wrap(view.storedEntries().range(page, from, to)));
    }
    return Steps.parse(Changes.parser(), bytes.toByteArray());
  }
}
