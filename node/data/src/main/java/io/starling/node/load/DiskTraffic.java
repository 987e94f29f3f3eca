package io.starling.node.load;

/** Bytes that this process has read from and written to disk since it started. */
public record DiskTraffic(long readBytes, long writtenBytes) {
  public static final DiskTraffic NONE = new DiskTraffic(0, 0);

  /** The traffic since an earlier reading; never negative. */
  DiskTraffic since(DiskTraffic earlier) {
    return new DiskTraffic(
        Math.max(0, readBytes - earlier.readBytes),
        Math.max(0, writtenBytes - earlier.writtenBytes));
  }
}
