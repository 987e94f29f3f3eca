package io.starling.chaos.harness.process;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a server of one kind, on one data directory, is started and asked. */
public interface ServerUnderTest {
  /** Short, unique in its cluster, fit for a file name. */
  String name();

  /** Everything that it keeps; exists before it is started. */
  Path data();

  /**
   * What runs it in the foreground until it is killed.
   *
   * @param firstStart whether it never ran before, in this life of the cluster
   */
  List<String> command(boolean firstStart);

  /**
   * Whether it runs in a session of its own, where signals reach all that it has started. Linux may
   * share out the processors by session: a thread then gives way only to those of its own server
   * (sched(7), "The autogroup feature").
   */
  default boolean hasOwnSession() {
    return true;
  }

  /** Where it listens for clients. */
  Address address(ClientPort port);

  /** What clients must send with {@code AUTH}; null if nothing. */
  default @Nullable String password() {
    return null;
  }

  /** Everywhere it listens, as strangers might find out. */
  default List<Address> allPorts() {
    return List.of(address(ClientPort.ANY_KEY));
  }

  /** Whether it answers at all. Returns within two seconds. */
  boolean isUp();

  /** How many segments it is primary of; 0 if it does not say. Returns within two seconds. */
  default int primaries() {
    return 0;
  }

  /** Whether it can answer for every key, and is in step with the others. Within two seconds. */
  boolean isReady();
}
