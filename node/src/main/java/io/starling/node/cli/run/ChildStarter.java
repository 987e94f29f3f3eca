package io.starling.node.cli.run;

import java.io.IOException;

/** Starts the process of a node. */
@FunctionalInterface
interface ChildStarter {
  Process start(DevNode node) throws IOException;
}
