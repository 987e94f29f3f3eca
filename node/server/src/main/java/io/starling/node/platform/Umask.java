package io.starling.node.platform;

import jnr.ffi.LibraryLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mode of the files that this process creates, including those that libraries create. */
public final class Umask {
  private static final Logger LOG = LoggerFactory.getLogger(Umask.class);
  private static final int OTHERS = 07;
  private static final int GROUP_AND_OTHERS = 077;

  /** The call that is needed, under its name in the C library. */
  public interface LibC {
    /** See umask(2). */
    int umask(int mask);
  }

  private Umask() {}

  /** From now on, new files give other users no permissions. The rest of the mask stays. */
  public static void excludeOthers() {
    try {
      LibC libc = LibraryLoader.create(LibC.class).failImmediately().load("c");
      // The mask can only be read by replacing it.
      int inherited = libc.umask(GROUP_AND_OTHERS);
      int _ = libc.umask(inherited | OTHERS);
    } catch (LinkageError e) {
      LOG.warn("Cannot load the C library to set the umask. Start the node with umask 027 or 077.");
    }
  }
}
