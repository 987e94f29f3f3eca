package io.starling.node.command;

import io.starling.node.command.spec.AclCategory;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The groups of COMMAND DOCS. Most imply the ACL category of their commands. */
public enum CommandGroup {
  STRING("string", List.of(AclCategory.STRING)),
  BITMAP("bitmap", List.of(AclCategory.BITMAP)),
  HYPERLOGLOG("hyperloglog", List.of(AclCategory.HYPERLOGLOG)),
  HASH("hash", List.of(AclCategory.HASH)),
  LIST("list", List.of(AclCategory.LIST)),
  SET("set", List.of(AclCategory.SET)),
  SORTED_SET("sorted-set", List.of(AclCategory.SORTEDSET)),
  GEO("geo", List.of(AclCategory.GEO)),
  STREAM("stream", List.of(AclCategory.STREAM)),
  TRANSACTIONS("transactions", List.of(AclCategory.TRANSACTION)),
  SCRIPTING("scripting", List.of(AclCategory.SCRIPTING)),
  CONNECTION("connection", List.of(AclCategory.CONNECTION)),
  /** The category follows from the flag PUBSUB. */
  PUBSUB("pubsub", List.of()),
  GENERIC("generic", null),
  SERVER("server", null),
  CLUSTER("cluster", null),
  /** Commands that only nodes send. */
  INTERNAL("internal", List.of());

  private final String redisName;

  @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
  private final @Nullable List<AclCategory> categories;

  CommandGroup(String redisName, @Nullable List<AclCategory> categories) {
    this.redisName = redisName;
    this.categories = categories;
  }

  public String redisName() {
    return redisName;
  }

  /**
   * Builds commands of this group.
   *
   * @throws IllegalArgumentException if a row lacks a fact or contradicts itself
   */
  public List<Command> of(Row... rows) {
    return Stream.of(rows).map(row -> row.build(this, categories)).toList();
  }
}
