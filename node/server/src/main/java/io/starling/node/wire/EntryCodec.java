package io.starling.node.wire;

import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.List;

/** What a holder says of one entry: it travels as the write that may have made it. */
final class EntryCodec {
  private EntryCodec() {}

  static EntryToldProto toProto(EntryReply message) {
    EntryToldProto.Builder proto =
        EntryToldProto.newBuilder().setKey(WriteCodec.toProto(message.key()));
    Entry held = message.held();
    if (held != null) {
      List<KeyedEntry> only = List.of(new KeyedEntry(message.key(), held));
      proto.setHeld(WriteCodec.toProto(new Write.Put(held.version(), only)));
    }
    return proto.build();
  }

  static EntryReply told(int segment, long epoch, EntryToldProto proto) {
    Key key = WriteCodec.key(proto.getKey());
    if (!proto.hasHeld()) {
      return new EntryReply(segment, epoch, key, null);
    }
    if (WriteCodec.fromProto(proto.getHeld()) instanceof Write.Put(var version, var entries)
        && entries.size() == 1
        && entries.get(0).key().equals(key)) {
      return new EntryReply(segment, epoch, key, entries.get(0).entry());
    }
    throw new IllegalArgumentException("invalid entry for key " + key);
  }
}
