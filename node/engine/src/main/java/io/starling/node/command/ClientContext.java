package io.starling.node.command;

import io.starling.storage.keyspace.DatabaseMap;

/**
 * The state of a connection that the evaluation of its commands depends on.
 *
 * @param database the selected one, 0 to 15
 * @param user the name of the ACL user
 */
public record ClientContext(int database, String user) {
  public static final int DATABASES = DatabaseMap.DATABASES;
  public static final ClientContext DEFAULT = new ClientContext(0, "default");

  public ClientContext {
    if (database < 0 || database >= DATABASES) {
      throw new IllegalArgumentException("no such database: " + database);
    }
  }

  public ClientContext withDatabase(int selected) {
    return new ClientContext(selected, user);
  }

  public ClientContext withUser(String name) {
    return new ClientContext(database, name);
  }
}
