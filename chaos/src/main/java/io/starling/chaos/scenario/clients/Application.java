package io.starling.chaos.scenario.clients;

import java.io.IOException;

/**
 * One library's clients. They use the keys {@code LIBRARY:counter}, {@code :from}, {@code :to} and
 * {@code :jobs}, and the channel {@code news}.
 */
interface Application extends AutoCloseable {

  Tally tally();

  /** Returns when the transactions in progress have ended and are counted. */
  void finish() throws IOException, InterruptedException;

  @Override
  void close();
}
