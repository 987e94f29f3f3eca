package io.starling.node.replication;

import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the keyspace events and messages of commands after their commit, in the order of
 * evaluation. Nothing is published for a write whose outcome is unknown.
 */
final class Announcements {
  private Announcements() {}

  /**
   * Call this right after the view's changes, if any, were queued or sent.
   *
   * @param client its reply waits for the delivery of messages, so that what it publishes next
   *     cannot overtake them; null for expiry and eviction
   */
  static void afterCommit(CommandView view, PendingWrites pending, @Nullable Waiter client) {
    List<Effect> effects = view.effects();
    if (effects.isEmpty()) {
      return;
    }
    CommandServices services = view.services();
    Waiter held = effects.stream().anyMatch(Effect.Publication.class::isInstance) ? client : null;
    if (held != null) {
      held.expect();
    }
    Waiter announcer =
        new Waiter(
            Reply.OK,
            false,
            outcome -> {
              if (!(outcome instanceof Reply.Failure failure)) {
                services.publish(effects, held == null ? null : held::committed);
              } else if (held != null) {
                held.abandon(failure.text());
              }
            });
    if (view.hasChanges() || held != null) {
      pending.awaitLatest(announcer);
    }
    announcer.answerIfDone();
  }
}
