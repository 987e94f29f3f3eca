package io.starling.node.cli;

import java.util.Arrays;
import java.util.List;

/**
 * The commands that a module adds to the command line. Loaded by {@link java.util.ServiceLoader},
 * so the server does not depend on the modules above it.
 */
public interface CommandContribution {
  /**
   * The sections of {@code starling --help}, in order. The last is shown only by {@code
   * --help-all}.
   */
  enum Group {
    RUN("Run"),
    INSPECT("Inspect"),
    DATA("Back up and import"),
    NODES("Change nodes"),
    BALANCE("Balance"),
    FORECAST("Forecast"),
    RECOVER("Recover"),
    TOOLS("Tools"),
    DEVELOP("Develop Starling");

    final String heading;

    Group(String heading) {
      this.heading = heading;
    }
  }

  /**
   * New picocli command objects of one group, in the order that help lists them. All commands are
   * constructed at every start, so their constructors must do no work.
   */
  List<Object> commands(Group group);

  /** New command objects of all groups. */
  default List<Object> commands() {
    return Arrays.stream(Group.values()).flatMap(group -> commands(group).stream()).toList();
  }
}
