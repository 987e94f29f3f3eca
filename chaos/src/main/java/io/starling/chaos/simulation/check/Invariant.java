package io.starling.chaos.simulation.check;

/** The invariants of docs/design/invariants.md that a run is judged by. */
public enum Invariant {
  I1("at most one configuration is decided per segment and epoch"),
  I2("at most one node executes a segment's commands at any time"),
  I3("acknowledged writes survive; with durability sync, also after power loss"),
  I4("histories are linearizable: no lost writes, resurrected keys or applied rejected writes"),
  I6("after faults stop, segments become available, fully replicated and equal in bounded time"),
  I7(
      "under constant load moves stop, and no segment moves twice within its cooldown, unless it relieves a saturated node after a stay that doubles"),
  I9("no move leaves a segment with fewer live members than when it was proposed"),
  I10("no two different entries of a segment share a version"),
  I11("a primary holds every committed entry when it starts serving"),
  I12("a segment becomes available in bounded time while a majority of its replicas is healthy"),
  I13("no node forgets an epoch in which it sent a message that others rely on"),
  I14("requests are never forwarded in a loop, even with stale routing"),
  I15("every complete replica equals the state after a prefix of a primary's writes"),
  I16("a feature level never falls, and rises only when all copies are equal and on disk"),
  I17("a queue loses, duplicates and reorders no acknowledged element"),
  I18(
      "a lock has one holder, fencing tokens rise, and a conditional release removes no other holder"),
  I19("no read sees part of a transaction, even at level one"),
  I20("no page of a value is missing, and none outlives its value"),
  I21("transactions across segments are strictly serializable"),
  I22("a transaction across segments is applied in all of them or in none"),
  I23("no lock, intent or commit record remains for long once all segments serve"),
  I24("a quiescent segment has no work, and its published state is current"),
  I25("a new segment acknowledges no write before it has its founding copies"),
  I26("a connection's commands for one segment take effect in the order in which it sent them"),
  I27(
      "a write that hands over or releases follows its connection's earlier other writes, or fails"),
  I28("with strict ordering, all of a connection's commands keep their order and are atomic"),
  I29("MGET and EXISTS never see part of a transaction across segments"),
  I30("a transaction has one time for all expiries"),
  I31("blocking pops and moves lose and duplicate no element"),
  I32("no client stays blocked on a list that has elements, or times out beside an earlier push"),
  I33("a blocking pop takes from the first of its keys that has elements"),
  I34("SCAN returns every key that exists throughout, and none that never exists meanwhile"),
  I35("a script is atomic and applied at most once, within and across segments"),
  I36("a snapshot shows one instant of the cluster between its request and its end"),
  I37("a large request leaves no staged file and no share of memory behind"),
  I38("every key is stored by its one owner, and every change of the layout ends"),
  I39("no older key survives an acknowledged flush"),
  I40("a key that nobody changes reads the same, and is listed and counted once, during transfers"),
  I41("a tracking client learns of each change of a cached key within seconds"),
  I42("a subscriber gets each message once and in order, or is closed"),
  I43("a field of a hash lasts until its deadline, and never returns"),
  I44("with isolate-mset, two MSETs whose outcomes are known leave no mix"),
  I45("a node disowns its copies only if its disk was rolled back"),
  I46("a clock that was found wrong never sets the time, and nodes that meet use one time"),
  I47("only a death, a drain, a stop or a failing disk costs a segment a zone"),
  I48("a node grants no copy that would make it refuse writes"),
  CODE("no node throws an unexpected exception");

  private final String statement;

  Invariant(String statement) {
    this.statement = statement;
  }

  /** What it says. */
  public String statement() {
    return statement;
  }
}
