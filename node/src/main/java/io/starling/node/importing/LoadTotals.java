package io.starling.node.importing;

import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.util.List;

/**
 * What the cluster has confirmed of a load.
 *
 * @param kept keys that it already had, and that were left as they were
 * @param expired keys whose deadline had passed
 * @param omitted see {@link Omission}
 */
public record LoadTotals(long loaded, long kept, long expired, long omitted, long functions) {
  public static final LoadTotals NONE = new LoadTotals(0, 0, 0, 0, 0);
  static final LoadTotals ONE_OMISSION = new LoadTotals(0, 0, 0, 1, 0);
  static final LoadTotals ONE_LIBRARY = new LoadTotals(0, 0, 0, 0, 1);

  /** Reads the reply of LOADKEYS or LOADPIECE. */
  static LoadTotals of(Reply reply) throws IOException {
    if (reply instanceof Reply.Array(List<Reply> items)
        && items.size() == 3
        && items.get(0) instanceof Reply.Number(long loaded)
        && items.get(1) instanceof Reply.Number(long kept)
        && items.get(2) instanceof Reply.Number(long expired)) {
      return new LoadTotals(loaded, kept, expired, 0, 0);
    }
    throw new IOException("unexpected reply to a load: " + reply);
  }

  LoadTotals plus(LoadTotals more) {
    return new LoadTotals(
        loaded + more.loaded,
        kept + more.kept,
        expired + more.expired,
        omitted + more.omitted,
        functions + more.functions);
  }
}
