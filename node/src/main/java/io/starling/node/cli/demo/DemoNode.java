package io.starling.node.cli.demo;

import io.starling.node.admin.AdminClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;

/** A node process of the demo's cluster. */
public interface DemoNode {
  HostAndPort plainAddress();

  HostAndPort clusterAddress();

  AdminClient admin();

  /** Sends SIGKILL and waits for the exit. */
  void kill() throws IOException;

  /** Starts the killed node on its data, without waiting for it. */
  void restart() throws IOException;
}
