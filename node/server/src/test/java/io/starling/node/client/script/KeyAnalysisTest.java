package io.starling.node.client.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyAnalysisTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "return redis.call('incrby', KEYS[1], ARGV[1])",
        "local key = KEYS[1] -- redis.call('get', 'b')\n if key == '' then redis.pcall(\"GET\", key) end",
        "for i = 1, #KEYS do redis.call('del', KEYS[i], KEYS[1]) end",
        "redis.call('time') redis.call('publish', ARGV[1], 'redis') --[[ KEYS\n_G ]]",
        "redis.call('smove', KEYS[1], KEYS[2], 'm') return redis.status_reply('OK')"
      })
  void recognisesDeclaredKeys(String source) {
    assertTrue(KeyAnalysis.usesDeclaredKeysOnly(source.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis.call('get', ARGV[1])",
        "redis.call('get', KEYS[1] .. ':b')",
        "redis.call('del', KEYS[1], 'b')",
        "redis.call('rename', KEYS[1], 'b')",
        "redis.call('sort_ro', KEYS[1], 'by', '*')",
        "redis.call('zunionstore', KEYS[1], 1, 'b')",
        "redis.call('object', 'encoding', 'b')",
        "redis.call('dbsize')",
        "redis.call(ARGV[1], KEYS[1])",
        "local call = redis.call call('get', 'b')",
        "local k = KEYS[1] .. 'b' redis.call('get', k)",
        "local k = KEYS[2] or 'b' redis.call('get', k)",
        "local k = KEYS[1] k, t.x = 'b', 1 redis.call('get', k)",
        "local k = KEYS[1] for k, v in pairs(t) do redis.call('get', k) end",
        "local k = KEYS[1] local function f(k) redis.call('get', k) end",
        "KEYS[1] = 'b' redis.call('get', KEYS[1])",
        "table.insert(KEYS, 'b') redis.call('get', KEYS[2])",
        "local s = '\\'--' redis.call('get', 'b')",
        "loadstring(ARGV[1])()",
        "redis.call('"
      })
  void distrustsAllElse(String source) {
    assertFalse(KeyAnalysis.usesDeclaredKeysOnly(source.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[[", "\\'", "=,", "a,"})
  void readsLongMalformedSources(String part) {
    assertFalse(KeyAnalysis.usesDeclaredKeysOnly(("_G " + part.repeat(8_000)).getBytes(UTF_8)));
  }
}
