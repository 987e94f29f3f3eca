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
 * @param tracker names a connection with CLIENT TRACKING in the whole cluster; 0 for any other
 * @param touches false after CLIENT NO-TOUCH: accesses do not count for eviction
 */
public record ClientContext(
    int database, String user, int layoutVersion, boolean roams, long tracker, boolean touches) {
  public static final int DATABASES = DatabaseMap.DATABASES;
  public static final ClientContext DEFAULT = new ClientContext(0, "default");

  public ClientContext {
    if (database < 0 || database >= DATABASES) {
      throw new IllegalArgumentException("no such database: " + database);
    }
  }

  public ClientContext(int database, String user) {
    this(database, user, 0, /* roams= */ false, /* tracker= */ 0, /* touches= */ true);
  }

  public ClientContext routedBy(int version) {
    return new ClientContext(database, user, version, roams, tracker, touches);
  }

  public ClientContext roaming() {
    return new ClientContext(database, user, layoutVersion, /* roams= */ true, tracker, touches);
  }

  public ClientContext withDatabase(int selected) {
    return new ClientContext(selected, user, layoutVersion, roams, tracker, touches);
  }

  public ClientContext withUser(String name) {
    return new ClientContext(database, name, layoutVersion, roams, tracker, touches);
  }

  public ClientContext trackedAs(long id) {
    return new ClientContext(database, user, layoutVersion, roams, id, touches);
  }

  public ClientContext touching(boolean on) {
    return new ClientContext(database, user, layoutVersion, roams, tracker, on);
  }
}
