package io.starling.node.script;

import io.starling.node.catalog.Catalog;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The scripts and functions of a node. Any thread. */
public final class Scripting {
  private final ScriptRegistry scripts;
  private final FunctionRegistry functions;

  @SuppressWarnings("ThreadLocalUsage") // The threads belong to this node, and end with it.
  private final ThreadLocal<ProgramCache> programs;

  /** For a node at the latest feature level. */
  public Scripting(Catalog catalog, Supplier<ScriptEngine> engines, RandomGenerator random) {
    this(catalog, () -> FeatureLevel.LATEST, engines, random);
  }

  /** Takes over the generator, and creates an engine for each thread that needs one. */
  public Scripting(
      Catalog catalog, IntSupplier level, Supplier<ScriptEngine> engines, RandomGenerator random) {
    scripts =
        new ScriptRegistry(catalog, () -> level.getAsInt() >= FeatureLevel.RESTORABLE, random);
    functions = new FunctionRegistry(catalog);
    programs = ThreadLocal.withInitial(() -> new ProgramCache(engines.get(), scripts, functions));
  }

  public ScriptRegistry scripts() {
    return scripts;
  }

  public FunctionRegistry functions() {
    return functions;
  }

  /** Those of the calling thread. */
  public ProgramCache programs() {
    return programs.get();
  }

  /** For the memory section of INFO. */
  public List<String> infoLines() {
    return List.of(
        "number_of_cached_scripts:" + scripts.count(),
        "evicted_scripts:" + scripts.dropped(),
        "number_of_functions:" + functions.functionCount(),
        "number_of_libraries:" + functions.libraries().size());
  }
}
