package io.starling.chaos.simulation.check;

/** The invariants of ARCHITECTURE.md 4 that a run is judged by. */
public enum Invariant {
  I1("at most one configuration is decided for a segment and an epoch"),
  I2("at most one node evaluates the commands of a segment at any time"),
  I3("what is acknowledged survives, with durability sync the loss of power as well"),
  I4("histories are linearizable; nothing acknowledged is lost, removed or refused and yet there"),
  I6("after faults stop, within a bound, all is open, whole and equal again"),
  I7("with constant load what moves comes to rest, and nothing moves twice within its freeze"),
  I9("no move leaves a segment with fewer live members than when it was proposed"),
  I10("no two different entries of a segment share a version"),
  I11("a primary that opens holds every committed entry"),
  I12("a segment is served soon while a majority of its members is well"),
  I13("no node goes back behind an epoch in which it has said something that others rely on"),
  I14("no request goes round in a circle, whatever nodes believe of who leads"),
  CODE("no node fails by itself");

  private final String statement;

  Invariant(String statement) {
    this.statement = statement;
  }

  /** What it says. */
  public String statement() {
    return statement;
  }
}
