package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.harness.process.Address;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A plain client behind what a load balancer does: after a broken connection it goes on with a
 * neighbour of its node, on either side: else all clients would soon be at the same one. A call is
 * tried on the next node only if no connection to this one came about.
 */
final class RoamingClient implements StoreClient {
  private final List<Address> addresses;
  private final Function<Address, StoreClient> opener;
  private final SplittableRandom random;
  private int index;
  private @Nullable StoreClient client;

  RoamingClient(List<Address> addresses, int first, Function<Address, StoreClient> opener) {
    this.addresses = addresses;
    this.index = first % addresses.size();
    this.opener = opener;
    this.random = new SplittableRandom(first);
  }

  @Override
  public Answer call(Call call) {
    Answer answer = Answer.unreachable();
    int direction = random.nextBoolean() ? 1 : -1;
    for (int tried = 0; tried < addresses.size() && isUnreachable(answer); tried++) {
      answer = here().call(call);
      if (isBroken(answer)) {
        moveOn(direction);
      }
    }
    return answer;
  }

  private StoreClient here() {
    if (client == null) {
      client = opener.apply(addresses.get(index));
    }
    return client;
  }

  private static boolean isUnreachable(Answer answer) {
    return answer.equals(Answer.unreachable());
  }

  private static boolean isBroken(Answer answer) {
    boolean said = answer.errorCode() != null && !answer.errorCode().startsWith("(");
    return isUnreachable(answer) || (answer.outcome().equals(Outcome.UNKNOWN) && !said);
  }

  private void moveOn(int direction) {
    close();
    index = Math.floorMod(index + direction, addresses.size());
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
