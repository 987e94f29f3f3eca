package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.table.CommandTable;
import io.starling.node.metrics.LoopCounter;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command statistics of a node, for any thread. Counters only grow; a reset stores a baseline
 * that readers subtract.
 */
public final class CommandStatistics {
  private static final int SCRIPT_ERRORS_MAX = 128;
  private static final Pattern ERROR_WORD = Pattern.compile("[\\w-]{1,64}(?= |$)");

  private final Map<String, Long> scriptErrors = new ConcurrentSkipListMap<>();

  private final LoopStatistics baseline = new LoopStatistics();
  private final LatencySpikes spikes = new LatencySpikes();
  private final InstantSource wallClock;
  private final LongSupplier nanoTime;
  private final SlowLog slowLog;
  private final MonitorFeed monitors;
  private final Expenses expenses;

  /** Replaced, never changed. */
  private volatile Map<Executor, LoopStatistics> loops = new LinkedHashMap<>();

  public CommandStatistics(InstantSource wallClock, LongSupplier nanoTime) {
    this.wallClock = wallClock;
    this.nanoTime = nanoTime;
    this.slowLog = new SlowLog(wallClock);
    this.expenses = new Expenses(nanoTime);
    this.monitors = new MonitorFeed(wallClock);
  }

  LoopStatistics of(Executor loop) {
    LoopStatistics known = loops.get(loop);
    return known != null ? known : register(loop);
  }

  private synchronized LoopStatistics register(Executor loop) {
    Map<Executor, LoopStatistics> next = new LinkedHashMap<>(loops);
    LoopStatistics statistics = next.computeIfAbsent(loop, _ -> new LoopStatistics());
    loops = next;
    return statistics;
  }

  long epochSecond() {
    return wallClock.instant().getEpochSecond();
  }

  /** For the scripts that run in this loop. */
  public ScriptStatistics ofScripts(Executor loop) {
    return new ScriptRecorder(of(loop), nanoTime);
  }

  /** The commands used since the last reset, in the order of the command table. */
  public synchronized Map<Command, CommandCounters> commands() {
    Map<Command, CommandCounters> used = new LinkedHashMap<>();
    for (Command command : CommandTable.byId()) {
      int id = command.id();
      if (loops.values().stream().allMatch(loop -> loop.of(id).isEmpty())) {
        continue;
      }
      CommandCounters sum = new CommandCounters();
      loops.values().forEach(loop -> sum.merge(loop.of(id), 1));
      sum.merge(baseline.of(id), -1);
      if (!sum.isEmpty()) {
        used.put(command, sum);
      }
    }
    return used;
  }

  /** Counts a script's error under its first word; false if that is unsuitable or one too many. */
  boolean countScriptError(String line) {
    Matcher word = ERROR_WORD.matcher(line);
    if (!word.lookingAt()
        || (scriptErrors.size() >= SCRIPT_ERRORS_MAX && !scriptErrors.containsKey(word.group()))) {
      return false;
    }
    scriptErrors.merge(word.group(), 1L, Long::sum);
    return true;
  }

  /** The error replies since the last reset, by their first word. */
  public synchronized Map<String, Long> errors() {
    Map<String, Long> all = new TreeMap<>(scriptErrors);
    errorsByCode().forEach((code, count) -> all.merge(code.name(), count, Long::sum));
    return all;
  }

  private Map<ErrorCode, Long> errorsByCode() {
    Map<ErrorCode, Long> errors = new TreeMap<>(Comparator.comparing(ErrorCode::name));
    for (ErrorCode code : ErrorCode.values()) {
      long count = sum(loop -> loop.errors(code)) - baseline.errors(code).count();
      if (count > 0) {
        errors.put(code, count);
      }
    }
    return errors;
  }

  /** Resets {@link #commands} and {@link #errors}. */
  public synchronized void reset() {
    commands().forEach((command, counters) -> baseline.of(command.id()).merge(counters, 1));
    scriptErrors.clear();
    errorsByCode().forEach((code, count) -> baseline.errors(code).add(count));
  }

  /** Errors that scripts got and did not pass on, since the start. */
  public long handledErrors() {
    return sum(LoopStatistics::handledErrors);
  }

  /** Keyspace hits that replies have shown since the start. */
  public long hits() {
    return sum(LoopStatistics::hits);
  }

  /** Keyspace misses that replies have shown since the start. */
  public long misses() {
    return sum(LoopStatistics::misses);
  }

  private long sum(Function<LoopStatistics, LoopCounter> counter) {
    return loops.values().stream().map(counter).mapToLong(LoopCounter::count).sum();
  }

  public SlowLog slowLog() {
    return slowLog;
  }

  public Expenses expenses() {
    return expenses;
  }

  public LatencySpikes spikes() {
    return spikes;
  }

  public MonitorFeed monitors() {
    return monitors;
  }

  public InstantSource wallClock() {
    return wallClock;
  }
}
