package io.starling.node.cli.forecast;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling event remove}: takes an announcement back. */
@Command(
    name = "remove",
    header = "Take back what was announced and is not over yet.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "%nPast events of this name stay known: the next one's effect is learned from them.",
    footer = "%nExit codes: 0 taken back, 1 there was none, 2 wrong command line.")
final class EventRemoveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "NAME", description = "As it was announced.")
  private String name = "";

  @Override
  public Integer call() throws CommandFailedException {
    try {
      AdminClient client = new AdminClient(admin.address());
      spec.commandLine()
          .getOut()
          .println(client.act("event-remove", Map.of("name", name), secret.text()));
      return 0;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }
}
