package io.starling.node.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Words;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class LuaSandboxTest {
  private final TestHost host = new TestHost();

  static List<String> endless() throws IOException {
    return TestHost.scripts("endless");
  }

  @ParameterizedTest
  @MethodSource("endless")
  @Timeout(20)
  void anEndlessScriptIsStoppedPastPcall(String script) {
    assertThrows(
        LimitExceededException.class,
        () -> host.run("return {pcall(function() " + script + " end)}"));
    assertEquals(":2", host.show("return 1 + 1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "f()",
        "pcall(f)",
        "xpcall(error, f)",
        "string.gsub('a', '.', f)",
        "table.sort({1, 2}, f)",
        "local x = setmetatable({}, {__index = f}).a"
      })
  void recursionEndsAtTheSameDepthOnLessThanTheServersStack(String call) throws Exception {
    String script = "local function f() redis.call('incr', 'depth') " + call + " end f()";
    Callable<String> depth =
        () -> {
          assertThrows(LimitExceededException.class, () -> host.run(script));
          return host.show("return redis.call('getdel', 'depth')");
        };
    String expected = depth.call();
    FutureTask<String> onSmallStack = new FutureTask<>(depth);
    new Thread(null, onSmallStack, "small-stack", 448 << 10).start();
    assertEquals(expected, onSmallStack.get());
  }

  @Test
  void aScriptCostsTheSameEveryTime() {
    String script = "local t = {} for i = 1, 500 do t[{}] = i t[function() end] = i .. '' end";
    host.run(script);
    long first = host.work;
    host.run(script);
    assertEquals(first, host.work);
  }

  @Test
  void theGlobalsAreExactlyThese() {
    assertEquals(
        "\"ARGV KEYS _G _VERSION assert bit cjson cmsgpack collectgarbage error gcinfo getmetatable"
            + " ipairs load loadstring math next os pairs pcall rawequal rawget rawset redis select"
            + " server setmetatable string struct table tonumber tostring type unpack xpcall\"",
        host.show(
            "local r = {} for k in pairs(_G) do r[#r + 1] = k end table.sort(r)"
                + " return table.concat(r, ' ')"));
  }

  @Test
  void everySharedTableIsFrozen() {
    assertEquals(
        ":12",
        host.show(
            """
            local seen, count = {[KEYS] = true, [ARGV] = true}, 0
            local function visit(t)
              if type(t) ~= 'table' or seen[t] then return end
              seen[t], count = true, count + 1
              assert(not (pcall(rawset, t, 'x', 1) or pcall(table.insert, t, 1)
                  or pcall(setmetatable, t, {}) or pcall(function() t[next(t)] = nil end)))
              visit(getmetatable(t))
              for _, v in pairs(t) do visit(v) end
            end
            visit(_G)
            visit(getmetatable(''))
            return count
            """));
  }

  @Test
  void settingsDoNotReachTheNextScript() {
    String probe = "return {cjson.encode(1/3), math.random(1e6), false, KEYS[1]}";
    String before = host.show(probe);
    host.run("cjson.encode_number_precision(2) math.randomseed(5) redis.setresp(3) KEYS[1] = 1");
    assertEquals(before, host.show(probe));
  }

  @Test
  void aLibraryKeepsNoStateBetweenCalls() {
    ScriptEngine.Library library =
        host.engine.compileLibrary(
            Words.bytes(
                "local t = {} redis.register_function('f', function() t[#t + 1] = 1 return #t end)"),
            host::charge);
    ScriptEngine.Invocation call = new ScriptEngine.Invocation("f", List.of(), List.of());
    assertEquals(Reply.number(1), library.call(call, host));
    assertEquals(Reply.number(1), library.call(call, host));
  }

  @Test
  void bytecodeIsNotLoaded() {
    assertEquals("\"nil\"", host.show("return type((loadstring(string.dump(function() end))))"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(", "do ", "a,", "goto a ", "a=function() ", "a={", "local a ", "\033Lua"})
  void theCompilerRefusesWhatIsTooComplex(String part) {
    assertThrows(
        RefusedException.class,
        () -> host.engine.compileScript(Words.bytes(part.repeat(50_000)), units -> {}));
  }

  @Test
  void aCompilationIsAbandonedAfterFiveSecondsOfProcessorTime() {
    AtomicLong nanos = new AtomicLong();
    LuaEngine engine =
        new LuaEngine(
            new LuaSettings("7.0.15", LuaSettings.BYTES_MAX, nanos::get, (warning, line) -> {}));
    byte[] source = Words.bytes("f() ".repeat(30_000));
    engine.compileScript(source, units -> nanos.addAndGet(30_000_000));
    RefusedException refused =
        assertThrows(
            RefusedException.class,
            () -> engine.compileScript(source, units -> nanos.addAndGet(100_000_000)));
    assertEquals(
        ScriptEngine.SYNTAX_ERROR + "user_script: compilation takes too long", refused.text());
  }
}
