package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.arena.EnumNames;
import java.io.IOException;
import java.util.List;

/** What a cluster is busy with when something goes wrong. */
public enum State {
  IDLE("clients send nothing until the cluster has recovered"),
  WRITING("clients read and write"),
  MOVING("segments move from node to node"),
  JOINING("a new node is receiving replicas"),
  DRAINING("a node is being drained and removed"),
  FAILING_OVER("another node has just been killed"),
  UPGRADING("another node has just restarted, as in a rolling upgrade");

  private final String description;

  State(String description) {
    this.description = description;
  }

  /** The word of the command line. */
  public String word() {
    return EnumNames.of(this);
  }

  /** In a few words. */
  public String description() {
    return description;
  }

  /** Whether it takes a node more than the cluster begins with. */
  public boolean needsNewcomer() {
    return this == MOVING || this == JOINING || this == DRAINING;
  }

  /** Whether it takes another node than the one to which something happens. */
  public boolean needsAnother() {
    return this == FAILING_OVER || this == UPGRADING;
  }

  /** Brings the cluster into this state, until that is taken back. */
  Undo begin(Scene scene) throws IOException, InterruptedException {
    return switch (this) {
      case IDLE -> States.silence(scene);
      case WRITING -> Undo.NOTHING;
      case MOVING -> States.moveSegments(scene);
      case JOINING -> States.join(scene);
      case DRAINING -> States.drain(scene);
      case FAILING_OVER -> States.killAnother(scene);
      case UPGRADING -> States.restartAnother(scene);
    };
  }

  /**
   * To be called when all nodes are ready again.
   *
   * @throws IOException if what was under way does not come to its end
   */
  public void settle(Scene scene) throws IOException, InterruptedException {
    switch (this) {
      case IDLE -> scene.load().resume();
      case MOVING -> States.awaitMoves(scene);
      case DRAINING -> States.remove(scene);
      case WRITING, JOINING, FAILING_OVER, UPGRADING -> {}
    }
  }

  /**
   * @param word as in {@link #word}
   * @throws IllegalArgumentException if there is none of that name
   */
  public static State ofWord(String word) {
    return EnumNames.parse("state", word, List.of(values()));
  }
}
