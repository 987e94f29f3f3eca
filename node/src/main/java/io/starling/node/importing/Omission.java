package io.starling.node.importing;

/**
 * Something in the source that is not loaded.
 *
 * @param byCluster whether the cluster refused it, which a survey of the file cannot foresee
 */
public record Omission(String subject, String reason, boolean byCluster) {
  public Omission(String subject, String reason) {
    this(subject, reason, false);
  }

  static Omission ofData(String what) {
    return new Omission(what, "not supported");
  }

  @Override
  public String toString() {
    return subject + ": " + reason;
  }
}
