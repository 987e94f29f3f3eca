package io.starling.node.cli.importing;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.importing.LoadTotals;
import io.starling.node.importing.Loader;
import io.starling.node.importing.Omission;
import io.starling.node.importing.RdbSurvey;
import io.starling.node.importing.TargetCluster;
import io.starling.node.importing.TargetLimits;
import io.starling.node.importing.file.FileSource;
import io.starling.node.importing.source.ScanCopy;
import io.starling.node.importing.source.SourceAddress;
import io.starling.node.json.Json;
import io.starling.node.remote.Endpoint;
import io.starling.storage.id.SegmentLayout;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One import of files: all of their data is checked, and only then loaded. */
final class FileImport {
  private static final int LISTED_OMISSIONS_MAX = 1000;

  private final PrintWriter err;
  private final ExistingOption existing;
  private final boolean skipUnsupported;
  private final long startNanos = System.nanoTime();
  private final List<Omission> listed = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Path scratch;
  private volatile RdbSurvey survey = new RdbSurvey(TargetLimits.LATEST, this::name, this::warn);
  private long replayed;
  private boolean scanned;
  private @Nullable LoadTotals totals;
  private @Nullable String error;
  private long omitted;
  private volatile Supplier<String> progress = () -> "Connecting";

  FileImport(PrintWriter err, ExistingOption existing, boolean skipUnsupported, Path scratch) {
    this.scratch = scratch;
    this.err = err;
    this.existing = existing;
    this.skipUnsupported = skipUnsupported;
  }

  /** Copies a running source into a temporary file, and imports that. */
  boolean scan(SourceAddress source, @Nullable Endpoint target) {
    scanned = true;
    warn(ScanCopy.CAVEAT);
    try {
      if (target != null) {
        SegmentLayout _ = TargetCluster.layout(target);
      }
      Path copy = temporaryFile();
      try {
        copy(source, copy);
        return run(copy, target);
      } finally {
        Files.deleteIfExists(copy);
      }
    } catch (IOException e) {
      fail(e);
      return false;
    }
  }

  private Path temporaryFile() throws IOException {
    try {
      Path file = Files.createTempFile(scratch, "starling-import", ".rdb");
      file.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      throw new IOException("--spool-dir " + scratch + " is not a writable directory", e);
    }
  }

  private void copy(SourceAddress source, Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      ScanCopy copy = new ScanCopy(out, this::warn);
      var _ =
          timer.scheduleWithFixedDelay(
              () -> say("Scanning: " + copy.keys() + " keys"), 1, 1, TimeUnit.SECONDS);
      copy.run(source.discover());
    }
  }

  /** Only checks the file if there is no target. Returns whether it succeeded. */
  boolean run(Path path, @Nullable Endpoint target) {
    try (FileSource file = FileSource.open(path, this::warn);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      var _ = timer.scheduleWithFixedDelay(() -> say(progress.get()), 1, 1, TimeUnit.SECONDS);
      if (target == null) {
        check(file, TargetLimits.LATEST);
      } else {
        checkAndLoad(file, target);
      }
    } catch (IOException | CommandFailedException e) {
      fail(e);
    }
    return error == null;
  }

  private void fail(Exception e) {
    error = String.valueOf(e.getMessage());
    say(error);
    say(
        totals == null
            ? "Nothing was written."
            : "The import is incomplete. The keys loaded so far are whole, and stay. To go on, run it again with --existing keep or replace.");
  }

  /** Nothing is named in the first pass, since later commands may delete or replace a key. */
  private void check(FileSource file, TargetLimits limits)
      throws IOException, CommandFailedException {
    progress = () -> "Checking: " + file.progress();
    AtomicBoolean remarks = new AtomicBoolean();
    RdbSurvey first =
        new RdbSurvey(limits, omission -> remarks.set(true), warning -> remarks.set(true));
    file.inspect(limits, first);
    if (file.hasCommands()) {
      progress = () -> "Replaying: " + file.progress();
      replayed = file.replay(scratch, this::name);
      progress = () -> "Checking: " + file.progress();
    }
    if (file.hasCommands() || remarks.get()) {
      survey = new RdbSurvey(limits, this::name, this::warn);
      file.read(survey);
    } else {
      survey = first;
    }
    requireAccepted();
  }

  private void checkAndLoad(FileSource file, Endpoint target)
      throws IOException, CommandFailedException {
    try (Loader loader = Loader.open(target, existing.forLoader(), this::nameIfNew)) {
      check(file, loader.limits());
      checkTarget(target);
      progress =
          () ->
              String.format(
                  Locale.ROOT,
                  "Loading: %s, %,d of %,d keys",
                  file.progress(),
                  loader.totals().loaded(),
                  survey.keys());
      try {
        file.read(loader);
        loader.finish();
      } finally {
        totals = loader.totals();
      }
      // SCAN may return a key twice.
      if (!scanned && existing == ExistingOption.REFUSE && loader.totals().kept() > 0) {
        throw new CommandFailedException(
            "Keys that another client wrote first, or that the file has twice, kept their first value: "
                + loader.totals().kept());
      }
      requireAccepted();
    }
  }

  private void checkTarget(Endpoint target) throws IOException, CommandFailedException {
    List<Integer> occupied =
        existing == ExistingOption.REFUSE
            ? TargetCluster.occupiedDatabases(target, survey.databases())
            : List.of();
    if (!occupied.isEmpty()) {
      throw new CommandFailedException(
          "Database %d at %s is not empty. Choose --existing keep or --existing replace."
              .formatted(occupied.getFirst(), target));
    }
    if (TargetCluster.evicts(target)) {
      warn(
          "Warning: if the data exceeds maxmemory, the cluster's policy evicts keys, imported ones too.");
    }
  }

  private void requireAccepted() throws CommandFailedException {
    if (omitted > 0 && !skipUnsupported) {
      throw new CommandFailedException(
          "Items that cannot be imported: "
              + omitted
              + ". To accept their loss, add --skip-unsupported.");
    }
  }

  private void nameIfNew(Omission omission) {
    if (omission.byCluster()) {
      name(omission);
    }
  }

  private void name(Omission omission) {
    say("Cannot import " + omission);
    if (omitted++ < LISTED_OMISSIONS_MAX) {
      listed.add(omission);
    }
  }

  private void warn(String line) {
    say(line);
    if (warnings.size() < LISTED_OMISSIONS_MAX) {
      warnings.add(line);
    }
  }

  private void say(String line) {
    err.println(line);
    err.flush();
  }

  String text() {
    return (replayed == 0 || error != null
            ? ""
            : String.format(Locale.ROOT, "Replayed %,d logged commands.%n", replayed))
        + outcome();
  }

  private String outcome() {
    if (totals != null) {
      return String.format(
          Locale.ROOT,
          "Loaded %,d of %,d keys in %.1f s. Already present: %,d. Expired: %,d. Function libraries: %,d. Left out: %,d.%n",
          totals.loaded(),
          survey.keys(),
          seconds(),
          totals.kept(),
          totals.expired(),
          totals.functions(),
          omitted);
    }
    return error != null
        ? ""
        : String.format(
            Locale.ROOT,
            "The file can be imported. Keys: %,d. Databases: %s. Function libraries: %,d. Left out: %,d.%n",
            survey.keys(),
            survey.databases(),
            survey.functions(),
            omitted);
  }

  String json() {
    LoadTotals done = totals == null ? LoadTotals.NONE : totals;
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("ok", error == null);
    json.put("error", error);
    json.put("keys", survey.keys());
    json.put("databases", survey.databases());
    json.put("functions", survey.functions());
    json.put("commands", replayed);
    json.put("loaded", done.loaded());
    json.put("kept", done.kept());
    json.put("expired", done.expired());
    json.put("omitted", omitted);
    json.put(
        "omissions",
        listed.stream()
            .map(each -> new TreeMap<>(Map.of("subject", each.subject(), "reason", each.reason())))
            .toList());
    json.put("warnings", warnings);
    json.put("seconds", seconds());
    return Json.pretty(json) + "\n";
  }

  private double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
