package io.starling.node.command.blocking;

import io.starling.node.command.Outgrown;
import io.starling.node.command.SegmentView;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The reply to a keep-alive or a renewal.
 *
 * @param each one for each registration in the request
 * @param clock the ticket that the primary's wall clock gave at that time; 0 if it is not known
 */
record Findings(List<Finding> each, long clock) {
  static Findings of(SegmentView view, List<Finding> each) {
    return new Findings(each, WaitQueues.ticketAt(view.nowMillis()));
  }

  /** The form of feature level 3. The renewal of a single waiter is answered with just a code. */
  Reply toReply() {
    byte[] codes = new byte[each.size()];
    for (int i = 0; i < codes.length; i++) {
      codes[i] = each.get(i).code();
    }
    return Reply.array(new Reply.Bulk(codes), Reply.number(clock));
  }

  /**
   * @param onError stands for a lasting error or an outgrown trial, which is left to the next
   *     request to report
   */
  static Findings from(Reply reply, int count, Finding onError) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      List<Finding> each = new ArrayList<>(count);
      for (byte code : ((Reply.Bulk) items.getFirst()).bytes()) {
        each.add(Finding.of(code));
      }
      return new Findings(each, ((Reply.Number) items.getLast()).value());
    }
    Finding all = Finding.isTransient(reply) && !Outgrown.is(reply) ? Finding.UNAVAILABLE : onError;
    if (reply instanceof Reply.Number(long code)) {
      all = Finding.of(code);
    }
    return new Findings(Collections.nCopies(count, all), 0);
  }
}
