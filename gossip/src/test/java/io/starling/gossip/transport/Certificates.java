package io.starling.gossip.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Makes a node certificate with an authority of its own, by the keytool of the running JDK. */
record Certificates(PrivateKey key, X509Certificate node, X509Certificate authority) {
  private static final String PASSWORD = "changeit";

  static Certificates make(Path directory) throws Exception {
    Files.createDirectories(directory);
    Path store = directory.resolve("keys.p12");
    keytool(store, "-alias", "authority", "-dname", "CN=authority", "-ext", "bc:c");
    keytool(store, "-alias", "node", "-dname", "CN=node", "-signer", "authority");
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return new Certificates(
        (PrivateKey) keys.getKey("node", PASSWORD.toCharArray()),
        (X509Certificate) keys.getCertificate("node"),
        (X509Certificate) keys.getCertificate("authority"));
  }

  PeerTls trusting(Certificates trusted) throws IOException {
    return PeerTls.of(key, List.of(node, authority), List.of(trusted.authority()));
  }

  private static void keytool(Path store, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-storetype", "PKCS12"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (process.waitFor() != 0) {
      throw new IOException("keytool failed: " + command);
    }
  }
}
