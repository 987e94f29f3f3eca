package io.starling.node.script;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Differential;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.Words;
import io.starling.node.command.argument.RefusedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FunctionDumpTest {
  private static final byte[] SOURCE =
      Words.bytes(
          "#!lua name=l\nredis.register_function('f', function() return 7 end) --"
              + "ab".repeat(9_000));

  @Test
  void redisAndStarlingReadEachOthersDumps() throws IOException {
    try (Differential both = new Differential(0)) {
      RedisProcess redis = both.redis();
      assertEquals(
          "+OK",
          redis.call(
              List.of(
                  Words.bytes("FUNCTION"),
                  Words.bytes("RESTORE"),
                  FunctionDump.write(List.of(SOURCE)))));
      assertEquals(":7", redis.call("FCALL", "f", "0"));
      byte[] compressed = Words.parse(redis.call("FUNCTION", "DUMP")).getFirst();
      assertTrue(compressed.length < SOURCE.length);
      assertArrayEquals(SOURCE, FunctionDump.read(compressed).getFirst());
    }
  }

  @Test
  void aDamagedOrShortenedDumpIsRefused() {
    byte[] dump = FunctionDump.write(List.of(Words.bytes("source")));
    for (int i = 0; i < dump.length; i++) {
      byte[] shortened = Arrays.copyOf(dump, i);
      byte[] damaged = dump.clone();
      damaged[i]++;
      assertThrows(RefusedException.class, () -> FunctionDump.read(shortened));
      assertThrows(RefusedException.class, () -> FunctionDump.read(damaged));
    }
  }
}
