package io.starling.node.keypattern;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPatternsTest {
  private static List<DimensionValue> values(String patterns, String key) {
    return KeyPatterns.parse(patterns).values(key.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          t:<t>:p:<p>:*       | t:42:p:7:price    | [t=42, p=7]
          t:<t>:p:<p>:*       | t:42:p:7          | []
          t:<t>:p:<p>:*       | t:42:cart:1:p:7:x | []
          t:<t>:*             | t::x              | []
          t:<t>:*             | t:{42}:x          | [t=42]
          {t:<t>}:*           | {t:42}:x          | [t=42]
          *:p:<p>             | t:p:a:b           | [p=a:b]
          <t>:*.png           | a:b.png.png       | [t=a]
          <t>:*:x             | a:x               | []
          t:<t>:*,<t>:*:<p>   | t:1:2             | [t=1, p=2]
          a\\x2c<t> b:<t>     | a,é               | [t=\\xc3\\xa9]
          """)
  void extractsValues(String patterns, String key, String expected) {
    assertEquals(expected, values(patterns, key).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          t:<t     | write a placeholder as <name>
          t:<>     | a placeholder's name
          <a>*     | separator
          <a>:<a>  | twice
          a\\x4    | two hex digits
          <a>:<b>:<c>:<d>:<e>:<f>:<g>:<h>:<i> | at most 8
          """)
  void explainsAnInvalidPattern(String patterns, String message) {
    String error =
        assertThrows(IllegalArgumentException.class, () -> KeyPatterns.parse(patterns)).toString();
    assertTrue(error.contains(message), error);
  }

  @Test
  void anyValueBecomesShortPrintableTextThatCanBeTypedBack() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      byte[] key = new byte[1 + random.nextInt(200)];
      random.nextBytes(key);
      DimensionValue value = KeyPattern.parse("<v>").values(key).getFirst();
      assertTrue(value.value().matches("[!-~]{1,256}"));
      assertEquals(value, DimensionValue.parse(value.toString()));
    }
  }

  @Test
  void longValuesStayDistinct() {
    String stem = "x".repeat(1 << 20);
    assertEquals(List.of(DimensionValue.parse("v=" + stem + "a")), values("<v>", stem + "a"));
    assertNotEquals(values("<v>", stem + "a"), values("<v>", stem + "b"));
  }

  @Test
  void searchAgreesWithIndexOf() {
    Random random = new Random(2);
    for (int i = 0; i < 5_000; i++) {
      String key = Integer.toBinaryString(random.nextInt());
      String part = Integer.toBinaryString(random.nextInt(128));
      assertEquals(
          key.indexOf(part, 1), new Literal(part.getBytes(UTF_8)).find(key.getBytes(UTF_8), 1));
    }
  }
}
