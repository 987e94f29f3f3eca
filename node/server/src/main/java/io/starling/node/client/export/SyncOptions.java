package io.starling.node.client.export;

import io.starling.node.client.connection.Arguments;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.RefusedException;

/**
 * What a connection has said with REPLCONF.
 *
 * @param catalog whether to add ACL users, scripts, announced events and load history
 * @param replica whether it expects later writes to follow the file
 */
record SyncOptions(boolean keys, boolean functions, boolean catalog, boolean replica) {
  static final SyncOptions DEFAULT = new SyncOptions(true, true, false, false);
  private static final int ECHOED_BYTES_MAX = 128;

  SyncOptions asReplica() {
    return new SyncOptions(keys, functions, catalog, true);
  }

  SyncOptions with(byte[] option, byte[] value) {
    return switch (Arguments.word(option)) {
      case "capa", "version" -> this;
      case "listening-port", "ip-address" -> asReplica();
      case "rdb-only" -> new SyncOptions(keys, functions, catalog, !flag(value));
      case "catalog" -> new SyncOptions(keys, functions, flag(value), replica);
      case "rdb-filter-only" -> filtered(value);
      default ->
          throw new RefusedException(
              "Unrecognized REPLCONF option: " + CommandErrors.echo(option, ECHOED_BYTES_MAX));
    };
  }

  /** With an empty filter, {@code redis-cli --replica} asks for nothing but later writes. */
  private SyncOptions filtered(byte[] filter) {
    return switch (Arguments.word(filter)) {
      case "" -> new SyncOptions(false, false, catalog, true);
      case "functions" -> new SyncOptions(false, true, catalog, replica);
      default ->
          throw new RefusedException(
              "Unsupported rdb-filter-only option: "
                  + CommandErrors.echo(filter, ECHOED_BYTES_MAX));
    };
  }

  private static boolean flag(byte[] value) {
    return switch (Arguments.text(value)) {
      case "0" -> false;
      case "1" -> true;
      default -> throw new RefusedException("value is out of range, must be 0 or 1");
    };
  }
}
