package io.starling.node.cli.layout;

import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommands of {@code starling layout}. Each returns once its order is recorded. */
abstract class LayoutOrder implements Callable<Integer> {
  private static final String EXIT_CODES = "%nExit codes: 0 started, 1 refused, 2 usage error.";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();
  @Mixin private SecretOption secret = new SecretOption();

  final int send(String action, Map<String, String> parameters) throws CommandFailedException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      out.println(admin.client().act(action, parameters, secret.text()).strip());
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    out.flush();
    return 0;
  }

  /** {@code starling layout group}. */
  @Command(
      name = "group",
      header = "Keep the keys of a prefix in one segment.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = "%nTheir transactions and scripts then need no two-phase commit.",
      footer = {"%nExamples:", "    starling layout group bull:mail:", EXIT_CODES})
  static final class Group extends LayoutOrder {
    @Parameters(
        paramLabel = "PREFIX",
        description = "The beginning of the keys, with C escapes for other bytes.")
    private String prefix = "";

    @Override
    public Integer call() throws CommandFailedException {
      return send("cluster/group-add", Map.of("prefix", prefix));
    }
  }

  /** {@code starling layout ungroup}. */
  @Command(
      name = "ungroup",
      header = "Spread the keys of a group over the segments again.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = "%nThe prefix is not learned again.",
      footer = {"%nExamples:", "    starling layout ungroup bull:mail:", EXIT_CODES})
  static final class Ungroup extends LayoutOrder {
    @Parameters(
        paramLabel = "PREFIX",
        description = "The beginning of the keys, with C escapes for other bytes.")
    private String prefix = "";

    @Override
    public Integer call() throws CommandFailedException {
      return send("cluster/group-remove", Map.of("prefix", prefix));
    }
  }

  /** {@code starling layout split}. */
  @Command(
      name = "split",
      header = "Give the upper slots of a segment to another.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = "%nThey go to a spare segment, or to a new one.",
      footer = {
        "%nExamples:",
        "    starling layout split 17",
        "    starling layout split 17 --at 1100",
        EXIT_CODES
      })
  static final class Split extends LayoutOrder {
    @Parameters(paramLabel = "SEGMENT", description = "Segment number.")
    private int segment;

    @Option(
        names = "--at",
        paramLabel = "SLOT",
        description = "The first slot that leaves. Default: the middle one.")
    private @Nullable Integer at;

    @Override
    public Integer call() throws CommandFailedException {
      return send(
          "cluster/split",
          at == null
              ? Map.of("segment", Integer.toString(segment))
              : Map.of("segment", Integer.toString(segment), "at", at.toString()));
    }
  }

  /** {@code starling layout merge}. */
  @Command(
      name = "merge",
      header = "Give all slots of a segment to another.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = "%nThe emptied segment keeps its number, as a spare for later splits.",
      footer = {"%nExamples:", "    starling layout merge 256 --into 17", EXIT_CODES})
  static final class Merge extends LayoutOrder {
    @Parameters(paramLabel = "SEGMENT", description = "Segment number.")
    private int segment;

    @Option(
        names = "--into",
        paramLabel = "SEGMENT",
        required = true,
        description = "The segment that takes the slots.")
    private int into;

    @Override
    public Integer call() throws CommandFailedException {
      return send(
          "cluster/merge",
          Map.of("segment", Integer.toString(segment), "into", Integer.toString(into)));
    }
  }

  /** {@code starling layout cancel}. */
  @Command(
      name = "cancel",
      header = "Stop the split, merge or change of a group in a segment.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description =
          "%nThe slots that have moved stay where they are. A group that was being formed is removed.",
      footer = {"%nExamples:", "    starling layout cancel 17", EXIT_CODES})
  static final class Cancel extends LayoutOrder {
    @Parameters(paramLabel = "SEGMENT", description = "Segment number.")
    private int segment;

    @Override
    public Integer call() throws CommandFailedException {
      return send("cluster/layout-cancel", Map.of("segment", Integer.toString(segment)));
    }
  }
}
