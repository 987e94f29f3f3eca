package io.starling.node.cli.backup;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.ConnectionOptions;
import io.starling.node.importing.ExistingKeys;
import io.starling.node.importing.LoadTotals;
import io.starling.node.importing.TargetCluster;
import io.starling.node.rdb.RdbException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling restore}: loads an archive into a cluster. */
@Command(
    name = "restore",
    header = "Load a backup into a cluster of any size.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nThe whole file is verified before anything is written. Keys keep their deadlines. A restore is not atomic:"
          + " keep clients away until it ends. After an interruption, repeat it with --existing keep, or with the --existing that you gave."
    },
    footer = {
      "%nExamples:",
      "    starling restore monday.lz4",
      "    starling restore monday.lz4 --host 10.0.0.2 --existing flush",
      "    rclone cat s3:backups/monday.lz4 | starling restore -",
      "%nExit codes: 0 restored, 1 refused or incomplete, 2 usage error."
    })
public final class RestoreCommand implements Callable<Integer> {
  enum Existing {
    REFUSE,
    KEEP,
    REPLACE,
    FLUSH
  }

  enum Users {
    MISSING,
    ALL,
    NONE
  }

  @Parameters(
      paramLabel = "FILE",
      description =
          "A file from `starling backup`, or - for standard input, which is first copied to TMPDIR.")
  private Path file = Path.of("");

  @Option(
      names = "--existing",
      paramLabel = "MODE",
      description =
          "If the cluster has keys or functions: refuse (default), keep them,"
              + " replace those that the backup has too, or flush, which deletes them all first.")
  private Existing existing = Existing.REFUSE;

  @Option(
      names = "--users",
      paramLabel = "MODE",
      description =
          "ACL users to restore: missing (default), none, or all."
              + " With all, your own user and `default` also get the backup's passwords and rules.")
  private Users users = Users.MISSING;

  @Option(
      names = "--skip-history",
      description = "Do not restore announced events and load history.")
  private boolean skipHistory;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws CommandFailedException, IOException {
    RestoreTarget target = new RestoreTarget(connection.endpoint());
    try (Archive archive = Archive.open(file, StandardStreams.ofProcess())) {
      Inventory inventory;
      UserPlan plan;
      try {
        inventory = archive.verify(output.progress());
        check(target);
        plan =
            users == Users.NONE
                ? UserPlan.NONE
                : target.planUsers(inventory.users(), users == Users.ALL);
      } catch (CommandFailedException | IOException e) {
        throw new CommandFailedException(Report.reason(e) + "\nNothing was written.");
      }
      Thread onSignal = new Thread(() -> output.warn("Interrupted. " + advice()));
      Runtime.getRuntime().addShutdownHook(onSignal);
      try (HistoryRestore history =
          new HistoryRestore(target.endpoint(), inventory.history(), output::warn)) {
        return restore(archive, inventory, plan, target, history);
      } catch (IOException | RdbException e) {
        throw new CommandFailedException(
            "The restore failed: " + Report.reason(e) + "\n" + advice());
      } finally {
        cancel(onSignal);
      }
    }
  }

  private void check(RestoreTarget target) throws IOException, CommandFailedException {
    List<String> content = target.content();
    if (existing == Existing.REFUSE && !content.isEmpty()) {
      throw new CommandFailedException(
          "The cluster is not empty: it has "
              + String.join(", ", content)
              + ". Choose --existing keep, replace or flush.");
    }
    if (TargetCluster.evicts(target.endpoint())) {
      output.warn("Warning: the cluster evicts keys at its memory limit, restored ones too.");
    }
  }

  private int restore(
      Archive archive,
      Inventory inventory,
      UserPlan plan,
      RestoreTarget target,
      HistoryRestore history)
      throws IOException {
    if (existing == Existing.FLUSH) {
      target.flush();
    }
    Consumer<String> omissions = what -> output.warn("Not restored: " + what);
    Progress progress = new Progress(output.progress(), "Restoring", "keys");
    LoadTotals totals =
        target.load(
            archive.rdb(),
            existing == Existing.KEEP ? ExistingKeys.KEEP : ExistingKeys.REPLACE,
            omissions,
            done -> progress.update(done, inventory.manifest().keys()),
            skipHistory ? (name, value) -> {} : history::add);
    history.finish();
    target.loadScripts(
        inventory.scripts(), new Progress(output.progress(), "Restoring", "scripts"));
    List<String> restoredUsers = target.setUsers(plan.restored(), omissions);
    long omitted = totals.omitted() + plan.restored().size() - restoredUsers.size();

    Report report =
        new Report(
            omitted == 0 ? "Restored" : "Partly restored",
            file,
            archive.size(),
            inventory.manifest());
    inventory.history().describe(report, output::warn);
    report.add("loadedKeys", "keys loaded", totals.loaded());
    report.add("keptKeys", "keys kept", totals.kept());
    report.add("expiredKeys", "keys expired", totals.expired());
    report.add("omitted", "not restored", omitted);
    history.describe(report);
    report.addNames(
        "restoredUsers",
        "users restored",
        restoredUsers.stream().map(UserPlan::displayName).toList());
    report.addNames(
        "keptUsers", "users kept", plan.kept().stream().map(UserPlan::displayName).toList());
    output.print(report);
    if (!plan.kept().isEmpty()) {
      output.warn(
          "Warning: the kept users have other passwords or rules than in the backup. See --users.");
    }
    return omitted == 0 ? 0 : 1;
  }

  private String advice() {
    Existing again = existing == Existing.REFUSE ? Existing.KEEP : existing;
    return "The cluster may hold part of the backup. To finish, repeat the command with --existing "
        + again.name().toLowerCase(Locale.ROOT)
        + ".";
  }

  private static void cancel(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ignored) {
      // The signal has come, and the hook is running.
    }
  }
}
