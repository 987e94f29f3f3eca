package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.scaling.DemandHistory;
import io.starling.node.cli.autoscale.AutoscaleCommand;
import io.starling.node.settings.Setting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Every call is a new autoscaler that continues from its state file, over TLS and with a secret.
 */
@Tag("long")
class AutoscaleIT {
  private static final String ZONE = "a'$(exit 9);b";

  @TempDir private Path data;
  private final StringWriter out = new StringWriter();
  private String authority;

  private int run(RealNode contact, String state, String... arguments) {
    out.getBuffer().setLength(0);
    Stream<String> common =
        Stream.of(
            "--once",
            "--min=1",
            "--max=2",
            "--admin=" + contact.admin(),
            "--state=" + data.resolve(state),
            "--admin-ca=" + authority,
            "--secret-file=" + data.resolve("secret"),
            "--zones=" + ZONE,
            "--start=echo \"$AUTOSCALE_ZONE\" >> '" + data.resolve("started") + "'",
            "--stop=echo \"$AUTOSCALE_ADMIN_PORT\" >> '" + data.resolve("stopped") + "'");
    return new CommandLine(new AutoscaleCommand())
        .setOverwrittenOptionsAllowed(true)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
  }

  private void expect(int code, String text, int actual) {
    assertEquals(code, actual, out::toString);
    assertTrue(out.toString().contains(text), out::toString);
  }

  private void runUntil(RealNode contact, String text, String... arguments) throws Exception {
    RealNode.await(
        text, () -> run(contact, "state", arguments) + " " + out, said -> said.contains(text));
  }

  private long recordedMillis(String node) throws Exception {
    return Long.parseLong(Files.readString(data.resolve(node).resolve("demand")).split(" ", 2)[0]);
  }

  @Test
  void growsAndShrinksAcrossRestartsAndFailures() throws Exception {
    TestCertificates certificates =
        new TestCertificates(Files.createDirectory(data.resolve("tls")));
    authority = certificates.authority();
    Path secret = Files.writeString(data.resolve("secret"), "0123456789abcdef0123456789abcdef");
    Map<Setting, String> flags =
        Map.of(
            Setting.REPLICAS,
            "1",
            Setting.SCALE_IN_DELAY,
            "0s",
            Setting.PROBATION,
            "0s",
            Setting.RAMP,
            "0s",
            Setting.SECRET_FILE,
            secret.toString(),
            Setting.ADMIN_TLS_CERT,
            certificates.certificate(),
            Setting.ADMIN_TLS_KEY,
            certificates.key());
    RealNode.found(data.resolve("a"), flags).close();
    Files.writeString(
        data.resolve("a/demand"),
        "3600000 " + Base64.getEncoder().encodeToString(new DemandHistory().encode()));
    try (RealNode a = RealNode.found(data.resolve("a"), flags)) {
      runUntil(a, "would start a node", "--min=2", "--dry-run");
      assertFalse(Files.exists(data.resolve("state")));
      rejectsBadInput(a);
      startsOneNode(a);
      try (RealNode b = a.join(data.resolve("b"), flags)) {
        runUntil(a, ": drain node");
        runUntil(a, ": stop node");
        assertEquals(
            List.of(Integer.toString(b.admin().port())),
            Files.readAllLines(data.resolve("stopped")));
        expect(0, "to leave", run(a, "state", "--admin=127.0.0.1:" + RealNode.freePort()));
      }
      runUntil(a, "no change");
      expect(0, "start a node", run(a, "second", "--min=2"));
    }
    assertTrue(recordedMillis("a") > 3_600_000, "continues the saved history");
    assertTrue(recordedMillis("b") > 3_600_000, "continues the peer's history");
  }

  private void rejectsBadInput(RealNode node) throws Exception {
    expect(2, "--min <= --max", run(node, "state", "--min=3"));
    expect(1, "matches no running node", run(node, "state", "--keep=typo"));
    expect(1, "not an autoscaler state file", run(node, "secret"));
    expect(1, "writable directory", run(node, "missing/state"));
    try (FileChannel channel =
        FileChannel.open(data.resolve("state.lock"), StandardOpenOption.WRITE)) {
      assertTrue(channel.lock().isValid());
      expect(1, "another autoscaler", run(node, "state"));
    }
  }

  private void startsOneNode(RealNode node) throws Exception {
    expect(1, "exit code 7", run(node, "state", "--min=2", "--start=exit 7"));
    expect(0, "pausing", run(node, "state", "--min=2"));
    expect(
        1,
        "was killed",
        run(node, "state", "--min=2", "--reset", "--start=sleep 60", "--command-timeout=50ms"));
    expect(0, "to join", run(node, "state", "--min=2"));
    expect(0, "start a node", run(node, "state", "--min=2", "--reset"));
    expect(0, "to join", run(node, "state", "--min=2"));
    expect(1, "holds the lease", run(node, "second", "--min=2"));
    assertEquals(List.of(ZONE), Files.readAllLines(data.resolve("started")));
  }
}
