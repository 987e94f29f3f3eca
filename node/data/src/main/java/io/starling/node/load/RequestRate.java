package io.starling.node.load;

/** Reads and writes a second, which an event adds to the load. */
public record RequestRate(double reads, double writes) {
  public static final RequestRate NONE = new RequestRate(0, 0);

  public boolean isNone() {
    return reads == 0 && writes == 0;
  }

  public double commands() {
    return reads + writes;
  }

  public RequestRate plus(RequestRate other) {
    return new RequestRate(reads + other.reads, writes + other.writes);
  }

  public RequestRate times(double factor) {
    return new RequestRate(factor * reads, factor * writes);
  }

  /** The reads and the writes that exceed those of another rate. */
  public RequestRate beyond(RequestRate other) {
    return new RequestRate(Math.max(0, reads - other.reads), Math.max(0, writes - other.writes));
  }

  /** The higher reads and the higher writes. */
  public RequestRate max(RequestRate other) {
    return new RequestRate(Math.max(reads, other.reads), Math.max(writes, other.writes));
  }
}
