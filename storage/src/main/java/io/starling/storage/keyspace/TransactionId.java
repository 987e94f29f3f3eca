package io.starling.storage.keyspace;

/**
 * Names one attempt of a transaction across segments.
 *
 * @param driver drawn at random by each event loop when it starts
 */
public record TransactionId(long driver, long attempt) {
  @Override
  public String toString() {
    return Long.toHexString(driver) + "-" + attempt;
  }
}
