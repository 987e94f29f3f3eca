package io.starling.node.tracking;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.storage.entry.Key;
import java.util.List;

/** The tracking of a node, as its segments and transactions use it. Any thread. */
public interface NoticeReceiver {
  void receive(List<ChangeNotice> notices);

  /** See {@link TrackingTable#readByScript}. */
  void readByScript(long tracker, List<Key> keys);
}
