package io.starling.forecast.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FailureModelTest {
  private static final Severities SOUND = signs(0.5, 5);
  private static final Severities SHORT_OF_MEMORY = signs(0.99, 5);
  private static final Severities SLOW_DISK = signs(0.5, 5000);

  private static Severities signs(double memoryUsed, double diskLatencyMillis) {
    return Severities.of(
        new NodeHealth(
            Waits.NONE, 0, memoryUsed, 0, diskLatencyMillis, 0, Double.NaN, Double.NaN, Double.NaN),
        PastFailures.NONE);
  }

  @Test
  void believesAtFirstThatASoundNodeHardlyEverFailsAndASickOneSoonDoes() {
    FailureModel model = FailureModel.UNTAUGHT;
    assertTrue(model.risk(SOUND) < 0.01, "risk " + model.risk(SOUND));
    assertTrue(model.risk(SHORT_OF_MEMORY) > 0.5, "risk " + model.risk(SHORT_OF_MEMORY));
  }

  @Test
  void fearsForANodeThatWaitsForMemoryWellBeforeItWouldBeKilledForIt() {
    assertTrue(riskOfWaitingForMemory(0.2) < 0.1, "a gust");
    assertTrue(riskOfWaitingForMemory(0.4) > 0.5, "two thirds of what systemd-oomd puts up with");
  }

  private static double riskOfWaitingForMemory(double share) {
    NodeHealth health = new NodeHealth(new Waits(0, share, 0), 0, 0.3, 0, 5, 0, 0.4, 0, 0);
    return FailureModel.UNTAUGHT.risk(Severities.of(health, PastFailures.NONE));
  }

  @Test
  void saysTheSameOfANodeThatMeasuresNothingAsOfASoundOne() {
    Severities unknown = Severities.of(NodeHealth.UNKNOWN, PastFailures.NONE);
    assertEquals(Severities.NONE, unknown);
    assertEquals(FailureModel.UNTAUGHT.risk(SOUND), FailureModel.UNTAUGHT.risk(unknown));
  }

  /** Here, memory kills one node in five a day, and slow disks do no harm. */
  @Test
  void comesToSayHowOftenWhatItSeesIsFollowedByAFailure() {
    SplittableRandom random = new SplittableRandom(1);
    FailureModel model = FailureModel.UNTAUGHT;
    for (int day = 0; day < 20_000; day++) {
      Severities signs =
          switch (random.nextInt(3)) {
            case 0 -> SOUND;
            case 1 -> SHORT_OF_MEMORY;
            default -> SLOW_DISK;
          };
      double rate = signs.equals(SHORT_OF_MEMORY) ? 0.2 : 0.01;
      model = model.learned(signs, random.nextDouble() < rate);
    }
    assertEquals(0.2, model.risk(SHORT_OF_MEMORY), 0.03);
    assertEquals(0.01, model.risk(SLOW_DISK), 0.005);
    assertEquals(0.01, model.risk(SOUND), 0.005);
  }

  @Test
  void failuresThatNothingAnnouncedMakeNoOtherNodeLookIll() {
    FailureModel model = FailureModel.UNTAUGHT;
    for (int failure = 0; failure < 10; failure++) {
      model = model.learned(Severities.NONE, true);
    }
    assertTrue(model.risk(Severities.NONE) < 0.02, "risk " + model.risk(Severities.NONE));
  }

  @Test
  void anEarlierProgramWithFewerSignsTellsWhatItHasLearned() {
    FailureModel taught = FailureModel.UNTAUGHT.learned(SLOW_DISK, false);
    int signs = Sign.ALL.size() - 2;
    ByteBuffer all = ByteBuffer.wrap(taught.toBytes());
    ByteBuffer earlier = ByteBuffer.allocate(4 + 8 * (signs + 1) * (signs + 2));
    earlier.putInt(signs);
    for (int row = 0; row <= Sign.ALL.size() + 1; row++) {
      for (int column = 0; column <= Sign.ALL.size(); column++) {
        boolean isKnown =
            (row <= signs || row > signs + 2) && column != signs && column != signs + 1;
        int at = 4 + 8 * (row * (Sign.ALL.size() + 1) + column);
        if (isKnown) {
          earlier.putDouble(all.getDouble(at));
        }
      }
    }
    assertEquals(taught.risk(SLOW_DISK), FailureModel.of(earlier.array()).risk(SLOW_DISK));
  }

  @Test
  void refusesWhatIsNoModel() {
    byte[] bytes = FailureModel.UNTAUGHT.toBytes();
    assertThrows(IllegalArgumentException.class, () -> FailureModel.of(new byte[0]));
    assertThrows(
        IllegalArgumentException.class,
        () -> FailureModel.of(Arrays.copyOf(bytes, bytes.length - 1)));
    Arrays.fill(bytes, 4, 12, (byte) 0xFF);
    assertThrows(IllegalArgumentException.class, () -> FailureModel.of(bytes));
  }

  @Test
  void aBookTeachesWhatBecameOfTheWorstOfADay() {
    OutcomeBook<String> book = new OutcomeBook<>(FailureModel.UNTAUGHT);
    book.note("a", 0, SHORT_OF_MEMORY);
    book.note("a", 3600, SOUND);
    book.failed("a");
    FailureModel taught = FailureModel.UNTAUGHT.learned(SHORT_OF_MEMORY, true);
    assertEquals(taught.risk(SHORT_OF_MEMORY), book.model().risk(SHORT_OF_MEMORY));
    assertNotEquals(
        FailureModel.UNTAUGHT.risk(SHORT_OF_MEMORY), book.model().risk(SHORT_OF_MEMORY));
  }

  @Test
  void aBookTakesADayWithoutFailureForAnOutcome() {
    OutcomeBook<String> book = new OutcomeBook<>(FailureModel.UNTAUGHT);
    book.note("a", 0, SLOW_DISK);
    book.note("a", 86_399, SLOW_DISK);
    assertEquals(FailureModel.UNTAUGHT.risk(SLOW_DISK), book.model().risk(SLOW_DISK));
    book.note("a", 86_400, SLOW_DISK);
    assertTrue(book.model().risk(SLOW_DISK) < FailureModel.UNTAUGHT.risk(SLOW_DISK));
  }

  @Test
  void aBookLearnsNothingFromANodeThatLeftOrWasNeverSeen() {
    OutcomeBook<String> book = new OutcomeBook<>(FailureModel.UNTAUGHT);
    book.note("a", 0, SLOW_DISK);
    book.forget("a");
    book.failed("a");
    book.failed("b");
    assertEquals(FailureModel.UNTAUGHT.risk(SLOW_DISK), book.model().risk(SLOW_DISK));
  }
}
