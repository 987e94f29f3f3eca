package io.starling.node.server;

import io.starling.node.catalog.Catalog;
import io.starling.node.client.server.InfoReport;
import io.starling.node.heap.HeapSize;
import io.starling.node.level.NodeLevel;
import io.starling.node.lua.LuaEngine;
import io.starling.node.lua.LuaSettings;
import io.starling.node.script.Scripting;
import java.lang.management.ManagementFactory;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Chooses and configures the script engine. */
final class ScriptEngines {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptEngines.class);

  private ScriptEngines() {}

  /** Scripts on all loops and on the loader thread together get at most half of the heap. */
  static Scripting scripting(Catalog catalog, NodeLevel level, int loops, long seed) {
    long bytesMax =
        Math.min(LuaSettings.BYTES_MAX, HeapSize.ofProcess().usableBytes() / 2 / (loops + 1));
    LuaSettings settings =
        new LuaSettings(
            InfoReport.REDIS_VERSION,
            bytesMax,
            ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime,
            (warning, line) ->
                LOG.atLevel(warning ? Level.WARN : Level.INFO).log("Script: {}", line));
    // Loads the classes now, and not in an event loop that holds leases.
    new LuaEngine(settings).compileScript(new byte[0], units -> {});
    return new Scripting(
        catalog, level::current, () -> new LuaEngine(settings), new SplittableRandom(seed));
  }
}
