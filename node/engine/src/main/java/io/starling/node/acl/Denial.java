package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.Command;
import java.util.Locale;

/**
 * Why a user was refused.
 *
 * @param object the command's name, the key or the channel
 * @param position of the key or channel among those of the call
 */
public record Denial(Denial.Reason reason, byte[] object, int position) {
  /** In the order in which they are checked. */
  public enum Reason {
    AUTH,
    COMMAND,
    KEY,
    CHANNEL;

    public String redisName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static final Denial WRONG_PASSWORD =
      new Denial(Reason.AUTH, "AUTH".getBytes(ISO_8859_1), 0);

  static Denial of(Command command) {
    return new Denial(Reason.COMMAND, command.name().getBytes(ISO_8859_1), 0);
  }

  /** Of the denials of two selectors, the one whose check got further. */
  Denial furthest(Denial other) {
    int byReason = other.reason.compareTo(reason);
    return byReason > 0 || (byReason == 0 && other.position > position) ? other : this;
  }

  public String text() {
    return "this user has no permissions to "
        + (reason == Reason.COMMAND
            ? action()
            : "access one of the " + reason.redisName() + "s used as arguments");
  }

  public String textInDryRun() {
    return "This user has no permissions to " + action();
  }

  public String textAtExec() {
    return "ACLs rules changed between the moment the transaction was accumulated and the EXEC call."
        + " This command is no longer allowed for the following reason: no permission to "
        + switch (reason) {
          case AUTH, COMMAND -> "execute the command or subcommand";
          case KEY -> "touch the specified keys";
          case CHANNEL -> "access one of the channels used as arguments";
        };
  }

  String textInScript() {
    return "The user executing the script can't "
        + switch (reason) {
          case AUTH, COMMAND -> "run this command or subcommand";
          case KEY -> "access at least one of the keys mentioned in the command arguments";
          case CHANNEL -> "publish to the channel mentioned in the command";
        };
  }

  private String action() {
    return (reason == Reason.COMMAND ? "run" : "access")
        + " the '"
        + new String(object, ISO_8859_1)
        + "' "
        + reason.redisName();
  }
}
