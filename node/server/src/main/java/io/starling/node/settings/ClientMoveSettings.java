package io.starling.node.settings;

/**
 * How a node sends clients to other nodes.
 *
 * @param notifies which clients may ask for a MOVING that names another node's address
 * @param closesForLoad whether overload is a reason to close the other connections
 */
public record ClientMoveSettings(Notifies notifies, boolean closesForLoad) {

  /** The values of {@code maint-notifications}. */
  public enum Notifies {
    YES,
    NO,
    /**
     * Only libraries that return to their configured address, and so keep using a load balancer.
     */
    RETURNING;

    /** Whether a client with this CLIENT SETINFO LIB-NAME gets addresses. */
    public boolean includes(String library) {
      return this == YES
          || (this == RETURNING
              && (library.startsWith("Lettuce") || library.startsWith("redis-py")));
    }
  }
}
