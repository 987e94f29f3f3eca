package io.starling.node.tls;

import io.starling.node.settings.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The client side of TLS, for commands that connect to a server with a private authority. */
public final class TrustedAuthorities {
  private TrustedAuthorities() {}

  /**
   * Returns a context that trusts only the certificates in a PEM file.
   *
   * @throws IOException naming the file, if it is unusable
   */
  public static SSLContext context(Path file) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trusting(file), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the certificates in " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns a context that shows a client certificate. Without authorities it trusts the JDK's. */
  public static SSLContext withCertificate(TlsFiles files) throws IOException {
    TlsMaterial own = TlsMaterial.read(files);
    try {
      KeyStore store = emptyStore();
      store.setKeyEntry(
          "client", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, new char[0]);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          keys.getKeyManagers(),
          files.authorities() == null ? null : trusting(files.authorities()),
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use " + files.certificate() + ": " + e.getMessage(), e);
    }
  }

  private static TrustManager[] trusting(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (X509Certificate certificate : PemFile.certificates(file)) {
      store.setCertificateEntry("ca" + store.size(), certificate);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }
}
