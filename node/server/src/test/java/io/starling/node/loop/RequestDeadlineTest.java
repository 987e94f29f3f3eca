package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.LimitExceededException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestDeadlineTest {
  private long now;
  private boolean replicated = true;
  private final RequestDeadline deadline =
      new RequestDeadline(Duration.ofNanos(600), () -> now, () -> replicated);

  @Test
  void eachRequestHasAThirdOfTheLease() {
    for (int request = 0; request < 2; request++) {
      deadline.check();
      now += 199;
      deadline.check();
      now++;
      assertThrows(LimitExceededException.class, deadline::check);
      deadline.requestEnded();
    }
  }

  @Test
  void aLoopWithoutOtherMembersHasNoDeadline() {
    replicated = false;
    deadline.check();
    now += 1_000;
    assertDoesNotThrow(deadline::check);
  }
}
