package io.starling.node.load;

/**
 * What scripts, collections and transactions take beyond plain commands.
 *
 * @param entries written per second, besides the first of each write
 * @param evaluationCores for evaluating requests on the segment's copy
 * @param coordinationCores for evaluating its transactions with other segments
 */
public record ExtraWork(double entries, double evaluationCores, double coordinationCores) {
  static final ExtraWork NONE = new ExtraWork(0, 0, 0);

  double cores() {
    return evaluationCores + coordinationCores;
  }

  ExtraWork times(double factor) {
    return new ExtraWork(factor * entries, factor * evaluationCores, factor * coordinationCores);
  }

  /** The same, with enough evaluation time to take at least so many cores. */
  ExtraWork atLeast(double cores) {
    return new ExtraWork(
        entries, Math.max(evaluationCores, cores - coordinationCores), coordinationCores);
  }

  ExtraWork towards(ExtraWork other, double share) {
    return new ExtraWork(
        Smoothing.towards(entries, other.entries, share),
        Smoothing.towards(evaluationCores, other.evaluationCores, share),
        Smoothing.towards(coordinationCores, other.coordinationCores, share));
  }
}
