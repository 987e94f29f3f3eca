package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A producer stores a job and announces it in one pipeline, and a worker waits for the
 * announcement. If the job was stored, the worker finds it (I27).
 */
final class JobHandover extends ConnectionWorkload {

  /** Commands for a queue's key. */
  private record Channel(String announce, String await) {}

  private static final List<Channel> CHANNELS =
      List.of(
          new Channel("LPUSH @ job", "BRPOP @ 1"),
          new Channel("ZADD @ 1 job", "BZPOPMIN @ 1"),
          new Channel("XADD @ * id job", "XREAD BLOCK 1000 STREAMS @ 0"));

  JobHandover(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection producer, SplittableRandom random, Runnable done) {
    String job = newKey();
    String queue = newKey();
    Channel channel = CHANNELS.get(random.nextInt(CHANNELS.size()));
    List<String> commands =
        List.of("HSET " + job + " state new", channel.announce.replace("@", queue));
    Race race =
        new Race((written, read) -> {
          if (written.getFirst().isApplied() && !read.isEmpty()) {
            check(commands, read.getFirst());
          }
          producer.send("DEL " + job + " " + queue, deleted -> done.run());
        });
    producer.pipeline(commands, race::written);
    SimulatedConnection worker = connect(random);
    worker.send(
        channel.await.replace("@", queue),
        announcement -> {
          if (hasValue(announcement)) {
            worker.pipeline(List.of("HGET " + job + " state"), race::read);
          } else {
            race.read(List.of());
          }
        });
  }

  private void check(List<String> commands, Response lookup) {
    if (hasValue(lookup)) {
      observed(Observation.JOB_FOUND);
    } else if (lookup.isApplied()) {
      throw violation(
          Invariant.I27, "after the pipeline " + commands + ", a woken worker found no job");
    }
  }
}
