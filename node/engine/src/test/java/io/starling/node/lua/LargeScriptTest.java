package io.starling.node.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.ScriptMeter;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts on a worker, with a memory limit of 4 MiB. */
class LargeScriptTest {
  private static final long LIMIT = 4 << 20;

  /** A new string of 256 KiB. */
  private static final String BIG = "local function big() return ('x'):rep(2^18) end ";

  private final TestHost host = new TestHost();

  LargeScriptTest() {
    host.large = true;
    host.liveBytesMax = LIMIT;
    host.workMax = 50_000_000;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 1, 2000 do local s = big() end",
        "for i = 1, 1e5 do local t = {i, {}, 'a' .. i} t[1] = t end",
        "local s = '' for i = 1, 2e4 do s = s .. 'abcde' end",
        "local s, t = big(), {} for i = 1, 1e4 do t[i] = s end for i = 1, 99 do big() end",
        "local t = {} for i = 1, 1e5 do t[i] = 'x' end for i = 1, 99 do big() end",
        "local t = {} for i = 1, 200 do t[i] = big():sub(1, 40) end",
        "big():gsub('.', function(c) end)",
        "local t = {} for i = 1, 1e5 do t[i] = i end table.concat(t)",
        "for i = 1, 200 do pcall(error, big()) end",
        "local function f(n, s) if n > 0 then return f(n - 1, big()) end end f(200)",
        "local s = big() for i = 1, 50 do redis.call('set', 'k', s) cjson.decode(cjson.encode({redis.call('get', 'k')})) end"
      })
  void garbageDoesNotCount(String script) {
    assertEquals(":1", host.show(BIG + script + " return 1"));
    assertTrue(host.held > LIMIT / 2 && host.held < LIMIT + LIMIT / 2, "held " + host.held);
  }

  /** Each would end normally, with 10 MiB alive, if that were overlooked. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "local t = {} for i = 1, 40 do t[i] = big() end",
        "local t = {} for i = 1, 40 do t[big() .. i] = 1 end",
        "local t = {} for i = 1, 40 do t['k' .. i] = big() end",
        "local t for i = 1, 2e5 do t = {t} end",
        "local t = {} for i = 1, 40 do t = setmetatable({big()}, t) end",
        "local f for i = 1, 40 do local g, s = f, big() f = function() return g, s end end",
        "local t = {} for i = 1, 40 do t[i] = big():gmatch('x') end",
        "local t = {} for i = 1, 40 do t[i] = big():sub(9) end",
        "local t = {} for i = 1, 40 do t[i] = loadstring('return function() end --' .. ('x'):rep(8000))() end",
        "for i = 1, 40 do KEYS[i] = big() end",
        "local function f(n) local s = big() if n > 0 then f(n - 1) end end f(40)",
        "local function f(n, ...) if n > 0 then return f(n - 1, big(), ...) end end f(40)",
        "local function f(n) if n > 0 then f(n - 1, big()) end end f(40)",
        "local f local function g(n) return f(n, big()) end f = function(n) if n > 0 then g(n - 1) end end f(40)",
        "local function f(n) ('ab'):gsub('.', function(c) if c == 'a' then return big() elseif n > 0 then f(n - 1) end end) end f(40)",
        "local function f(n) local t = {1, 2, big()} table.sort(t, function() t[3] = 0 if n > 0 then local m = n n = 0 f(m - 1) end end) end f(40)",
        "local s = big() redis.call('set', 'k', s) local t = {} for i = 1, 40 do t[i] = 'k' end redis.call('mget', unpack(t))",
        "cjson.decode('[' .. ('{},'):rep(2e5) .. '1]')",
        "local s = 'x' for i = 1, 24 do s = s .. s end"
      })
  void whatIsLiveIsLimitedPastPcall(String script) {
    LimitExceededException refused =
        assertThrows(
            LimitExceededException.class,
            () -> host.run(BIG + "pcall(function() " + script + " end)"));
    assertEquals(
        "script needs more than 4194304 bytes (script-memory-limit); nothing was changed",
        refused.getMessage());
    assertTrue(host.held < LIMIT + LIMIT / 2, "held " + host.held);
    assertEquals(":2", host.show("return 1 + 1"));
  }

  @Test
  void garbageCostsNoMoreJustBelowTheLimit() {
    String script = "local t for i = 1, ARGV[1] do t = {t} end for i = 1, 1e5 do local g = {} end";
    host.run(script, "45000");
    long atSevenEighths = host.work;
    assertEquals(Reply.NIL, host.run(script, "51500"));
    assertTrue(host.work < 2 * atSevenEighths, host.work + " against " + atSevenEighths);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 1, 70 do local s = ('x'):rep(2^20) end return 1",
        "local function f(n) return n == 0 and 1 or (f(n - 1)) end return f(19000)",
        "local function f(...) if select('#', ...) > 16100 then return 1 end return f(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, ...) end return f(unpack({}, 1, 7900))"
      })
  void whatOutgrowsAnEventLoopRunsOnAWorker(String script) throws Exception {
    host.liveBytesMax = 256L << 20;
    host.large = false;
    assertEquals(
        ErrorCode.TRYAGAIN,
        assertThrows(LimitExceededException.class, () -> host.run(script)).code());
    host.large = true;
    assertEquals(":1", onWorker(() -> host.show(script)));
  }

  @Test
  void aReplyIsLimitedByTheHostAndHeld() {
    String script = BIG + "local s, t = big(), {} for i = 1, ARGV[1] do t[i] = s end return t";
    assertEquals(48, ((Reply.Array) host.run(script, "48")).items().size());
    assertTrue(host.held > 11 << 20, "held " + host.held);
    assertThrows(RefusedException.class, () -> host.run(script, "200"));
    host.large = false;
    assertEquals(
        ErrorCode.TRYAGAIN,
        assertThrows(LimitExceededException.class, () -> host.run(script, "48")).code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"f()", "pcall(f)", "local x = setmetatable({}, {__index = f}).a"})
  void endlessRecursionEndsBeforeTheWorkersStackDoes(String call) throws Exception {
    host.liveBytesMax = 256L << 20;
    String script = "local function f() redis.call('incr', 'depth') " + call + " end f()";
    Callable<String> depth =
        () -> {
          assertThrows(LimitExceededException.class, () -> host.run(script));
          return host.show("return redis.call('getdel', 'depth')");
        };
    FutureTask<String> onLess = new FutureTask<>(depth);
    new Thread(null, onLess, "less-stack", ScriptMeter.LARGE_STACK_BYTES / 2).start();
    assertEquals(onLess.get(), onWorker(depth));
  }

  /** One fast pass over the string may be a single step. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "s:upper()",
        "cjson.encode(s)",
        "cjson.decode('\"' .. s .. '\"')",
        "('%q'):format(s)",
        "s:format()",
        "redis.sha1hex(s)",
        "s:find('^%bxy')",
        "tonumber(s, 36)",
        "('x'):gsub('x', s)"
      })
  void aLongLibraryCallChargesAsItGoes(String call) {
    host.liveBytesMax = 256L << 20;
    host.run("local s = ('x'):rep(2^20) local r = " + call);
    assertTrue(
        host.longestStep < 34_000 && host.work > 50_000, host.longestStep + " of " + host.work);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "while true do xpcall(function() while true do end end, function() end) end",
        "while true do cjson.decode(cjson.encode({('x'):rep(1e5)})) end",
        "while true do cmsgpack.unpack(cmsgpack.pack({('x'):rep(1e5), 1})) end",
        "while true do loadstring(('f() '):rep(1e3)) end"
      })
  void anExceptionOfTheHostPassesUnchangedWhereverItIsThrown(String script) {
    host.stop = new RefusedException("thrown by the host");
    for (host.workMax = 1000; host.workMax < 200_000; host.workMax += 4999) {
      assertSame(
          host.stop,
          assertThrows(
              RefusedException.class, () -> host.run("pcall(function() " + script + " end)")));
      assertEquals(":2", host.show("return 1 + 1"));
    }
  }

  @Test
  void cjsonTakesLongStringsAndNumbers() {
    host.liveBytesMax = 256L << 20;
    assertEquals(
        ":21000001",
        host.show(
            "return #cjson.decode('\"' .. ('x'):rep(21e6) .. '\"') + cjson.decode('1.' .. ('0'):rep(2000))"));
  }

  @Test
  void manyBranchesCompileOutsideAnEventLoop() {
    String script = "local a " + "a = a or 1 ".repeat(9000) + "return a";
    assertEquals(":1", host.show(script));
    assertTrue(host.work > Limits.WORK_UNITS_MAX);
  }

  private static String onWorker(Callable<String> task) throws Exception {
    FutureTask<String> result = new FutureTask<>(task);
    new Thread(null, result, "worker", ScriptMeter.LARGE_STACK_BYTES).start();
    return result.get();
  }
}
