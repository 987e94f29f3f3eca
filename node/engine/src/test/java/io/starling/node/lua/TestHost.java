package io.starling.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Words;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.engine.ScriptHost;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** Runs scripts on one engine and a fake segment, with the server's limits. */
final class TestHost implements ScriptHost {
  final LuaEngine engine =
      new LuaEngine(
          new LuaSettings("7.0.15", LuaSettings.BYTES_MAX, () -> 0, (warning, line) -> {}));
  private final FakeSegment segment = new FakeSegment(0);
  long work;
  long workMax = Limits.WORK_UNITS_MAX;
  boolean large;
  long liveBytesMax = 256L << 20;
  long held;
  RuntimeException stop = new LimitExceededException("too much work");

  /** The most work between two calls of {@link #charge}. */
  long longestStep;

  static List<String> scripts(String name) throws IOException {
    try (InputStream file = TestHost.class.getResourceAsStream("/lua/" + name + ".txt")) {
      return new String(file.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  Reply run(String script, String... arguments) {
    work = 0;
    held = 0;
    longestStep = 0;
    byte[] source = Words.bytes(script);
    return engine
        .compileScript(source, this::charge)
        .run(new ScriptEngine.Invocation(Digest.of(source), List.of(), Words.of(arguments)), this);
  }

  String show(String script) {
    return Words.show(run(script));
  }

  @Override
  public Reply call(List<byte[]> command) {
    return CommandTable.evaluate(segment, command);
  }

  @Override
  public Optional<Boolean> permits(List<byte[]> command) {
    return Optional.of(true);
  }

  @Override
  public void charge(long units) {
    work += units;
    longestStep = Math.max(longestStep, units);
    if (work > workMax) {
      throw stop;
    }
  }

  @Override
  public RuntimeException tooLarge(String message) {
    return new LimitExceededException(ErrorCode.TRYAGAIN, message);
  }

  @Override
  public boolean isLarge() {
    return large;
  }

  @Override
  public long liveBytesMax() {
    return liveBytesMax;
  }

  @Override
  public void hold(long bytes) {
    held += bytes;
  }

  @Override
  public void checkReply(long bytes) {
    Limits.checkReply(bytes);
  }

  @Override
  public long randomSeed() {
    return 1;
  }
}
