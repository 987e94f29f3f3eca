package io.starling.node.client.acl;

import io.starling.node.acl.AccessControl;
import io.starling.node.acl.AclLog;
import io.starling.node.client.server.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The CONFIG parameters of ACLs. They apply to one node until it restarts. */
public final class AclParameters {
  private static final String ALL = "allchannels";
  private static final String NONE = "resetchannels";

  private AclParameters() {}

  public static List<Parameter> of(AccessControl access) {
    return List.of(
        Parameter.fixed("aclfile", () -> ""),
        Parameter.changeable(
            "acllog-max-len",
            () -> Integer.toString(access.log().capacity()),
            text ->
                Optional.of(text)
                    .filter(digits -> digits.matches("[0-9]{1,9}"))
                    .map(Integer::valueOf)
                    .filter(length -> length <= AclLog.LENGTH_MAX),
            "argument must be between 0 and " + AclLog.LENGTH_MAX + " inclusive",
            access.log()::resize),
        Parameter.changeable(
            "acl-pubsub-default",
            () -> access.allChannelsByDefault() ? ALL : NONE,
            text ->
                Stream.of(ALL, NONE).filter(text::equalsIgnoreCase).findFirst().map(ALL::equals),
            "argument(s) must be one of the following: " + ALL + ", " + NONE,
            access::setAllChannelsByDefault));
  }
}
