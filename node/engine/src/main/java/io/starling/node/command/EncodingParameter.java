package io.starling.node.command;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Redis' parameters for the encoding of values, with its defaults. */
public enum EncodingParameter {
  HASH_MAX_LISTPACK_ENTRIES(128),
  HASH_MAX_LISTPACK_VALUE(64),
  ZSET_MAX_LISTPACK_ENTRIES(128),
  ZSET_MAX_LISTPACK_VALUE(64),
  SET_MAX_INTSET_ENTRIES(512),
  SET_MAX_LISTPACK_ENTRIES(128),
  SET_MAX_LISTPACK_VALUE(64),
  LIST_MAX_LISTPACK_SIZE(-2),
  LIST_COMPRESS_DEPTH(0),
  STREAM_NODE_MAX_ENTRIES(100),
  STREAM_NODE_MAX_BYTES(4096),
  HLL_SPARSE_MAX_BYTES(3000);

  private final long defaultValue;

  EncodingParameter(long defaultValue) {
    this.defaultValue = defaultValue;
  }

  public long defaultValue() {
    return defaultValue;
  }

  /** Its name in CONFIG, and the one that it had before Redis 7. */
  public List<String> names() {
    String name = name().toLowerCase(Locale.ROOT).replace('_', '-');
    return Stream.of(name, name.startsWith("set-") ? name : name.replace("listpack", "ziplist"))
        .distinct()
        .toList();
  }
}
