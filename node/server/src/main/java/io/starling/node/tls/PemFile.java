package io.starling.node.tls;

import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and keys from PEM files. Other content is ignored. Errors name the file. */
final class PemFile {
  private static final int BYTES_MAX = 16 << 20;
  private static final Pattern CERTIFICATE =
      Pattern.compile("-BEGIN [A-Z0-9 ]*CERTIFICATE-+([^-]*)");
  private static final Pattern KEY =
      Pattern.compile("-BEGIN ([A-Z0-9 ]*)PRIVATE KEY-+([^-]*)(-Type:)?");

  private PemFile() {}

  /** All certificates, at least one. */
  static List<X509Certificate> certificates(Path file) throws IOException {
    List<X509Certificate> all = new ArrayList<>();
    Matcher found = CERTIFICATE.matcher(text(file));
    while (found.find()) {
      try {
        byte[] der = Base64.getMimeDecoder().decode(found.group(1));
        all.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(der)));
      } catch (CertificateException | IllegalArgumentException e) {
        throw new IOException("certificate " + (all.size() + 1) + " in " + file + " is damaged", e);
      }
    }
    if (all.isEmpty()) {
      throw new IOException(file + " holds no certificate in PEM form");
    }
    return List.copyOf(all);
  }

  /**
   * The first private key, in PKCS#8, PKCS#1 or SEC1 form, of the algorithm of {@code certified}.
   */
  static PrivateKey privateKey(Path file, PublicKey certified) throws IOException {
    Matcher found = KEY.matcher(text(file));
    if (!found.find()) {
      throw new IOException(file + " holds no private key in PEM form");
    }
    String form = found.group(1).strip();
    // A "Proc-Type:" header marks an encrypted PKCS#1 or SEC1 key.
    if (!List.of("", "RSA", "EC").contains(form) || found.group(3) != null) {
      throw new IOException(
          ("the key in %s is encrypted or in an unsupported form: convert it with"
                  + " `openssl pkcs8 -topk8 -nocrypt -in %s -out NEW`")
              .formatted(file, file));
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(found.group(2));
      return KeyFactory.getInstance(certified.getAlgorithm())
          .generatePrivate(
              new PKCS8EncodedKeySpec(form.isEmpty() ? der : Pkcs8.wrap(der, certified)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "the key in %s is damaged, or is not an %s key as its certificate requires"
              .formatted(file, certified.getAlgorithm()),
          e);
    }
  }

  private static String text(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = new FileInputStream(file.toFile())) {
      bytes = in.readNBytes(BYTES_MAX + 1);
    }
    if (bytes.length > BYTES_MAX) {
      throw new IOException(file + " is larger than 16 MiB");
    }
    // PEM is ASCII, so dropping zero bytes also decodes UTF-16.
    return new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
  }
}
