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
    header = "Remove upcoming and current events by name.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "%nPast events with this name are kept, to estimate the effect of future ones.",
    footer = "%nExit codes: 0 removed, 1 no such event, 2 usage error.")
final class EventRemoveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "NAME", description = "Event name.")
  private String name = "";

  @Override
  public Integer call() throws CommandFailedException {
    try {
      AdminClient client = admin.client();
      spec.commandLine()
          .getOut()
          .println(client.act("event-remove", Map.of("name", name), secret.text()));
      return 0;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }
}
