package io.starling.node.command;

/** The heap that one growing structure has {@linkplain SegmentView#hold reserved}, in steps. */
public final class HeldBytes {
  /** Less than this is not reserved. */
  public static final int STEP = 64 << 10;

  private final SegmentView view;
  private long held;

  public HeldBytes(SegmentView view) {
    this.view = view;
  }

  /** Makes sure that there is room for an array that is used only briefly, or reserved later. */
  public static void checkRoom(SegmentView view, long bytes) {
    if (bytes > STEP) {
      view.hold(bytes);
      view.hold(-bytes);
    }
  }

  public void growTo(long bytes) {
    if (bytes > held + STEP) {
      view.hold(bytes - held);
      held = bytes;
    }
  }

  public void release() {
    if (held > 0) {
      view.hold(-held);
      held = 0;
    }
  }
}
