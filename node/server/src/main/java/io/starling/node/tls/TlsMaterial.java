package io.starling.node.tls;

import io.starling.node.settings.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The content of one set of TLS files.
 *
 * @param authorities empty if no file of authorities is set
 */
record TlsMaterial(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  static TlsMaterial read(TlsFiles files) throws IOException {
    List<X509Certificate> chain = PemFile.certificates(files.certificate());
    Path authorities = files.authorities();
    return new TlsMaterial(
        PemFile.privateKey(files.key(), chain.getFirst().getPublicKey()),
        chain,
        authorities == null ? List.of() : PemFile.certificates(authorities));
  }

  Instant notBefore() {
    return chain.getFirst().getNotBefore().toInstant();
  }

  Instant notAfter() {
    return chain.getFirst().getNotAfter().toInstant();
  }

  boolean isValidAt(Instant now) {
    return !now.isBefore(notBefore()) && !now.isAfter(notAfter());
  }

  /**
   * Whether peers accept it in both roles. The JDK ignores the usage of a directly trusted
   * certificate.
   */
  boolean allowsMutualTls() {
    try {
      List<String> usages = chain.getFirst().getExtendedKeyUsage();
      return usages == null
          || usages.contains(ANY_USAGE)
          || usages.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH))
          || authorities.contains(chain.getFirst());
    } catch (CertificateException unreadable) {
      return false;
    }
  }

  /** True also for an algorithm that this check does not know. */
  boolean keyMatchesCertificate() {
    PublicKey certified = chain.getFirst().getPublicKey();
    String algorithm = SIGNATURES.get(certified.getAlgorithm());
    if (algorithm == null) {
      return true;
    }
    try {
      Signature signature = Signature.getInstance(algorithm);
      byte[] text = {1};
      signature.initSign(key);
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Leaves out the key. */
  @Override
  public String toString() {
    return "serial %s, valid from %s to %s"
        .formatted(chain.getFirst().getSerialNumber().toString(16), notBefore(), notAfter());
  }
}
