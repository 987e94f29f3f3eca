package io.starling.chaos.benchmark.growth;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Grows a cluster of three servers of one kind by a fourth. */
interface Grower {
  /**
   * Between the last write and the start of the fourth server. Sooner, the join is not one without
   * load: Starling would still give way to the client that has filled it.
   */
  Duration REST = Duration.ofSeconds(5);

  /** As it is called in a table. */
  String name();

  /**
   * Starts the servers, fills them, has one join, and stops them all.
   *
   * @param entries that the three hold
   * @param directory for data and logs, of its own
   * @throws IOException if a server did not start, or did not answer as it should
   */
  Growth grow(Entries entries, Path directory) throws IOException, InterruptedException;
}
