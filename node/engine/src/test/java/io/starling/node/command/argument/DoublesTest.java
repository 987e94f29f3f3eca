package io.starling.node.command.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.Words;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoublesTest {
  @ParameterizedTest
  @CsvSource({
    "0.1,17,0.10000000000000001",
    "0.1,14,0.1",
    "-0,17,-0",
    "1e17,17,1e+17",
    "1e16,17,10000000000000000",
    "0.0001,14,0.0001",
    "0.00001,14,1e-05",
    "2.5,1,2",
    "99.99,3,100",
    "999.9,3,1e+03",
    "0x1.8,17,1.5",
    "-INFINITY,17,-inf",
    "5e-324,17,4.9406564584124654e-324",
    "+5.,17,5"
  })
  void readsAndWritesAsCDoes(String text, int precision, String expected) {
    assertEquals(expected, Words.text(Doubles.format(Doubles.parse(Words.bytes(text)), precision)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " 1", "1 ", ".", "-", "1..2", "1e", "1d", "0x", "nan", "1e999", "1e-999"})
  void refusesWhatIsNotAScore(String text) {
    assertThrows(RefusedException.class, () -> Doubles.parse(Words.bytes(text)));
  }

  @Test
  void theFastPathsAgreeWithExactArithmetic() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      double scale = Math.pow(10, random.nextInt(-15, 22));
      double value = i % 10 == 0 ? Math.nextDown(scale) : random.nextGaussian() * scale;
      int precision = random.nextInt(1, 20);
      String text = Words.text(Doubles.format(value, precision));
      BigDecimal exact = new BigDecimal(value, new MathContext(precision, RoundingMode.HALF_EVEN));
      assertEquals(0, exact.compareTo(new BigDecimal(text)), text);
      assertEquals(Double.parseDouble(text), Doubles.parse(Words.bytes(text)));
    }
  }
}
