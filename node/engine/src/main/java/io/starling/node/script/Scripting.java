package io.starling.node.script;

import io.starling.node.catalog.Catalog;
import io.starling.node.command.engine.ScriptEngine;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The scripts and functions of a node. Any thread. */
public final class Scripting {
  private final ScriptRegistry scripts;
  private final FunctionRegistry functions;

  @SuppressWarnings("ThreadLocalUsage") // The threads belong to this node, and end with it.
  private final ThreadLocal<ProgramCache> programs;

  /** Takes over the generator, and creates an engine for each thread that needs one. */
  public Scripting(Catalog catalog, Supplier<ScriptEngine> engines, RandomGenerator random) {
    scripts = new ScriptRegistry(catalog, random);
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
        "number_of_functions:" + functions.functionCount(),
        "number_of_libraries:" + functions.libraries().size());
  }
}
