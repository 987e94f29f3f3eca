package io.starling.node.actions;

import io.starling.node.acl.AccessControl;
import io.starling.node.admin.AdminAction;
import io.starling.node.command.reply.Reply;
import java.util.Map;

/** Restores the default ACL user, for an operator who is locked out of the client ports. */
public record ResetDefaultUser(AccessControl access) implements AdminAction {
  @Override
  public AdminAction.Outcome perform(Map<String, String> parameters) {
    return access.resetDefaultUser().join() instanceof Reply.Failure failure
        ? new AdminAction.Outcome.Refused(failure.line())
        : new AdminAction.Outcome.Done(
            "the default user is enabled, with all permissions and only the configured password");
  }
}
