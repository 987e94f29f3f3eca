package io.starling.node.command.engine;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a script declares in its first line, or a function when it is registered. */
public enum ScriptFlag {
  NO_WRITES,
  ALLOW_OOM,
  ALLOW_STALE,
  NO_CLUSTER,
  ALLOW_CROSS_SLOT_KEYS;

  private final String redisName = name().toLowerCase(Locale.ROOT).replace('_', '-');

  public String redisName() {
    return redisName;
  }

  public static Optional<ScriptFlag> named(String name) {
    return Arrays.stream(values()).filter(flag -> flag.redisName.equals(name)).findAny();
  }
}
