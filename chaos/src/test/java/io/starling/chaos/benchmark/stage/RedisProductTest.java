package io.starling.chaos.benchmark.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RedisProductTest {
  @Test
  void valkeyUnderTheNameOfRedisIsMeasuredOnceAsValkey() throws IOException {
    RedisProduct linked = RedisProduct.parse("redis-server", "Valkey server v=9.1.0 sha=0:0");
    RedisProduct valkey = RedisProduct.parse("valkey-server", "Valkey server v=9.1.0 sha=0:0");
    assertTrue(linked.isReference());
    assertEquals(List.of(valkey), new RedisProducts(linked, valkey).all());
  }

  @Test
  void otherServersAreNotTheReference() throws IOException {
    assertFalse(RedisProduct.parse("x", "Redis server v=9.0.0 sha=0:0").isReference());
    assertFalse(RedisProduct.parse("x", "Valkey server v=8.1.0 sha=0:0").isReference());
    assertThrows(IOException.class, () -> RedisProduct.parse("x", "valkey-cli 9.1.0"));
  }
}
