package io.starling.node.command;

import io.starling.storage.keyspace.DatabaseMap;

/**
 * The state of a connection that the evaluation of its commands depends on.
 *
 * @param database the selected one, 0 to 15
 * @param user the name of the ACL user
 * @param layoutVersion of the layout by which the request was routed
 * @param roams whether a request that needs another segment's key is {@link Outgrown}, and so runs
 *     again in its place as a transaction
 */
public record ClientContext(int database, String user, int layoutVersion, boolean roams) {
  public static final int DATABASES = DatabaseMap.DATABASES;
  public static final ClientContext DEFAULT = new ClientContext(0, "default");

  public ClientContext {
    if (database < 0 || database >= DATABASES) {
      throw new IllegalArgumentException("no such database: " + database);
    }
  }

  public ClientContext(int database, String user) {
    this(database, user, 0, /* roams= */ false);
  }

  public ClientContext routedBy(int version) {
    return new ClientContext(database, user, version, roams);
  }

  public ClientContext roaming() {
    return new ClientContext(database, user, layoutVersion, /* roams= */ true);
  }

  public ClientContext withDatabase(int selected) {
    return new ClientContext(selected, user, layoutVersion, roams);
  }

  public ClientContext withUser(String name) {
    return new ClientContext(database, name, layoutVersion, roams);
  }
}
