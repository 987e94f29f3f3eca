package io.starling.node.command.spec;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The categories of ACL CAT, in its order. */
public enum AclCategory {
  KEYSPACE,
  READ,
  WRITE,
  SET,
  SORTEDSET,
  LIST,
  HASH,
  STRING,
  BITMAP,
  HYPERLOGLOG,
  GEO,
  STREAM,
  PUBSUB,
  ADMIN,
  FAST,
  SLOW,
  BLOCKING,
  DANGEROUS,
  CONNECTION,
  TRANSACTION,
  SCRIPTING;

  public String redisName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Finds a category by its name in any case. */
  public static Optional<AclCategory> named(String name) {
    return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }
}
