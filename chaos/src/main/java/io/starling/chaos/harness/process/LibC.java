package io.starling.chaos.harness.process;

import jnr.ffi.LibraryLoader;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;

/** The calls that are needed of the C library, by their names there. */
public interface LibC {
  LibC LIBC = LibraryLoader.create(LibC.class).load("c");

  int open(String path, int flags);

  int ioctl(int file, long request, @In byte[] argument);

  long read(int file, @Out byte[] buffer, long size);

  long write(int file, @In byte[] buffer, long size);

  int close(int file);
}
