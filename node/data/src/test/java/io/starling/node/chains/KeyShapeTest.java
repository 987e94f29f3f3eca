package io.starling.node.chains;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyShapeTest {
  @ParameterizedTest
  @CsvSource({
    "user:42:cart, user:*:cart",
    "app:user:42, app:user:*",
    "user:alice:cart, user:*:cart",
    "{user:42}:cart, {user:*}:cart",
    "order_1234, order_*",
    "session/ab12-9f, session/*",
    "mail:a@example.org, mail:*",
    "counter, counter",
    "<img src=x>, *",
    "'', ''"
  })
  void masksIdentifiers(String key, String shape) {
    assertEquals(shape, KeyShape.of(key.getBytes(US_ASCII)));
  }

  @Property(tries = 300)
  void isShortAndPrintableForAnyKey(@ForAll byte[] key) {
    String shape = KeyShape.of(key);
    assertTrue(shape.matches("[A-Za-z_.:/|#{}*-]{0,128}"), shape);
  }
}
