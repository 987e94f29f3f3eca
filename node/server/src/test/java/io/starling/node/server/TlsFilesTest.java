package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.ssl.SslContext;
import io.starling.node.settings.SecuritySettings;
import io.starling.node.settings.TlsFiles;
import io.starling.node.tls.NodeTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator reads of files that TLS cannot use. */
@Tag("long")
final class TlsFilesTest {
  private final Instant soon = Instant.now().plus(Duration.ofDays(1));
  private final Instant later = soon.plus(Duration.ofDays(3650));

  @TempDir private static Path directory;
  @TempDir private static Path foreignDirectory;

  private static TestCertificates ours;
  private static TestCertificates rsaServer;
  private static Path certificate;
  private static Path key;
  private static Path foreignKey;

  @BeforeAll
  static void makeCertificates() throws Exception {
    ours = new TestCertificates(directory);
    certificate = Path.of(ours.certificate());
    key = Path.of(ours.key());
    foreignKey = Path.of(new TestCertificates(foreignDirectory).key());
    rsaServer =
        new TestCertificates(Files.createDirectory(directory.resolve("rsa")), "RSA", "serverAuth");
  }

  private static SecuritySettings clients(Path certificate, Path key) {
    return new SecuritySettings(null, null, new TlsFiles(certificate, key, null), null);
  }

  private static SecuritySettings peers() {
    return new SecuritySettings(null, null, null, new TlsFiles(certificate, key, certificate));
  }

  private static NodeTls load(SecuritySettings security, Instant now) throws IOException {
    return new NodeTls(security, true, now);
  }

  private static void assertRefused(SecuritySettings security, Instant now, String why) {
    IOException refused = assertThrows(IOException.class, () -> load(security, now));
    String text = String.valueOf(refused.getMessage());
    assertTrue(text.contains(why), text);
  }

  @Test
  void takesAKeyWithItsCertificate() {
    assertDoesNotThrow(() -> load(clients(certificate, key), soon));
    assertDoesNotThrow(() -> load(peers(), soon));
  }

  @Test
  void namesTheKeyOfAnotherCertificate() {
    assertRefused(clients(certificate, foreignKey), soon, foreignKey + " does not match");
  }

  @Test
  void saysHowAKeyInAnotherFormIsConverted() throws Exception {
    Path old = directory.resolve("old.key");
    Files.writeString(old, Files.readString(key).replace(" PRIVATE KEY", " ENCRYPTED PRIVATE KEY"));
    assertRefused(clients(certificate, old), soon, "openssl pkcs8 -topk8 -nocrypt -in " + old);
  }

  @Test
  void namesAFileThatHoldsSomethingElse() {
    assertRefused(clients(key, key), soon, key + " holds no certificate");
    assertRefused(clients(certificate, certificate), soon, certificate + " holds no private key");
  }

  @Test
  void oneFileMayHoldBoth() throws Exception {
    Path both = directory.resolve("both.pem");
    Files.writeString(both, Files.readString(key) + Files.readString(certificate));
    assertDoesNotThrow(() -> load(clients(both, both), soon));
  }

  /** Who pins it takes it all the same. */
  @Test
  void anExpiredCertificateStopsNoNode() {
    assertDoesNotThrow(() -> load(peers(), later));
    assertDoesNotThrow(() -> load(clients(certificate, key), later));
  }

  @Test
  void readsPkcs1AndSec1Keys() {
    for (TestCertificates each : List.of(ours, rsaServer)) {
      assertDoesNotThrow(
          () -> load(clients(Path.of(each.certificate()), Path.of(each.traditionalKey())), soon));
    }
  }

  @Test
  void aPeerCertificateNeedsClientAuthUnlessTheNodeHasNoSeeds() throws Exception {
    SecuritySettings security =
        new SecuritySettings(
            null,
            null,
            null,
            new TlsFiles(
                Path.of(rsaServer.certificate()),
                Path.of(rsaServer.key()),
                Path.of(rsaServer.authority())));
    assertRefused(security, soon, "serverAuth and clientAuth");
    assertDoesNotThrow(() -> new NodeTls(security, false, soon));
  }

  @Test
  void keepsTheLoadedContextUntilBothFilesAreReplaced(@TempDir Path live) throws Exception {
    Path liveCertificate = Files.copy(certificate, live.resolve("tls.crt"));
    Path liveKey = Files.copy(key, live.resolve("tls.key"));
    try (NodeTls tls = load(clients(liveCertificate, liveKey), soon)) {
      SslContext context = tls.forClients().orElseThrow();
      var loaded = context.sessionContext();
      String renewed = Files.readString(Path.of(rsaServer.certificate()));
      for (String content :
          List.of(Files.readString(certificate), "", renewed.substring(0, 200), renewed)) {
        Files.writeString(liveCertificate, content);
        tls.reload(soon);
        assertSame(loaded, context.sessionContext());
      }
      Files.writeString(
          liveKey, Files.readString(Path.of(rsaServer.key())), StandardCharsets.UTF_16);
      tls.reload(soon);
      assertNotSame(loaded, context.sessionContext());
    }
  }
}
