package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A directory below which disks come and go for every process of this machine. A server with a view
 * of its own of what is mounted would otherwise hold on to disks that were taken away. Needs root.
 */
public final class SharedDirectory implements AutoCloseable {
  private final Borrowed mount;

  private SharedDirectory(Borrowed mount) {
    this.mount = mount;
  }

  /**
   * @throws IOException if the machine refuses
   */
  public static SharedDirectory of(Path directory) throws IOException {
    String path = directory.toString();
    SharedDirectory shared = new SharedDirectory(Borrowed.mount(directory));
    AtExit.add(shared.mount);
    HostCommand.run("mount", "--bind", path, path);
    HostCommand.run("mount", "--make-shared", path);
    return shared;
  }

  @Override
  public void close() {
    mount.run();
    AtExit.remove(mount);
  }
}
