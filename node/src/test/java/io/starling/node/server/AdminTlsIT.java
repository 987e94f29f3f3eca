package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.operate.HotKeysCommand;
import io.starling.node.cli.operate.StatusCommand;
import io.starling.node.cli.operate.VerifyCommand;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import io.starling.node.tls.TrustedAuthorities;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class AdminTlsIT {
  @TempDir private Path data;
  private final StringWriter out = new StringWriter();

  private int run(RealNode node, Object command, String... arguments) {
    out.getBuffer().setLength(0);
    return new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(
            Stream.concat(Stream.of("--admin=" + node.admin()), Stream.of(arguments))
                .toArray(String[]::new));
  }

  private static AdminClient client(RealNode node, TestCertificates trusted) throws Exception {
    return new AdminClient(
        node.admin(), TrustedAuthorities.context(Path.of(trusted.authority())).getSocketFactory());
  }

  @Test
  void commandsReachEveryNodeOverTlsAndCertificatesAreRenewed() throws Exception {
    TestCertificates first = new TestCertificates(Files.createDirectory(data.resolve("first")));
    TestCertificates second = new TestCertificates(Files.createDirectory(data.resolve("second")));
    Path certificate = Path.of(first.certificate());
    Path key = Path.of(first.key());
    Map<Setting, String> flags =
        Map.of(
            Setting.REPLICAS,
            "1",
            Setting.ADMIN_TLS_CERT,
            certificate.toString(),
            Setting.ADMIN_TLS_KEY,
            key.toString());
    try (RealNode a = RealNode.found(data.resolve("a"), flags);
        RealNode b = a.join(data.resolve("b"), flags)) {
      AdminClient client = client(b, first);
      RealNode.await(
          "two nodes",
          () -> client.status(false),
          status -> status.ready() && status.nodes().size() == 2);
      String trusted = "--admin-ca=" + first.authority();

      assertEquals(0, run(b, new VerifyCommand(), trusted), out::toString);
      assertEquals(0, run(b, new HotKeysCommand(), trusted), out::toString);
      assertTrue(client.get("/metrics").contains("certificate_expiry_seconds{port=\"admin\"}"));

      assertEquals(1, run(a, new StatusCommand()));
      assertTrue(out.toString().contains("--admin-tls"), out::toString);
      assertEquals(1, run(a, new StatusCommand(), "--admin-tls"));
      assertEquals(1, run(a, new StatusCommand(), "--admin-ca=" + second.authority()));
      assertEquals(2, run(a, new StatusCommand(), "--admin-ca=" + key));
      AdminClient wrongName = client.at(new HostAndPort("localhost", b.admin().port()));
      assertThrows(IOException.class, () -> wrongName.get("/healthz"));

      Files.writeString(certificate, Files.readString(Path.of(second.certificate())));
      Files.writeString(key, Files.readString(Path.of(second.key())));
      AdminClient renewed = client(a, second);
      RealNode.await(
          "the new certificate", () -> renewed.get("/healthz"), body -> body.contains("alive"));
    }
  }
}
