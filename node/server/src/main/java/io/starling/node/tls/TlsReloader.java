package io.starling.node.tls;

import io.starling.node.settings.TlsFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps TLS contexts in step with one set of files. It compares content, not timestamps, so every
 * way of replacing a file works. Unusable files leave the loaded contexts in place.
 *
 * @param <T> the contexts
 */
final class TlsReloader<T> {
  private static final Logger LOG = LoggerFactory.getLogger(TlsReloader.class);
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  /** Builds contexts, or says why the material is unusable. */
  interface ContextFactory<T> {
    T build(TlsMaterial material) throws IOException;
  }

  private final TlsFiles files;
  private final ContextFactory<T> factory;
  private volatile TlsMaterial material;
  private volatile T contexts;
  private String lastFailure = "";
  private Instant nextExpiryWarning = Instant.MIN;

  /**
   * An expired certificate is loaded with a warning: the clock may be wrong, and the data is
   * needed.
   */
  TlsReloader(TlsFiles files, ContextFactory<T> factory, Instant now) throws IOException {
    this.files = files;
    this.factory = factory;
    this.material = TlsMaterial.read(files);
    this.contexts = build(material);
    warnOfExpiry(now);
  }

  T contexts() {
    return contexts;
  }

  TlsMaterial material() {
    return material;
  }

  void reload(Instant now) {
    try {
      TlsMaterial next = TlsMaterial.read(files);
      if (!next.equals(material)) {
        requireNoWorse(next, now);
        contexts = build(next);
        material = next;
        LOG.info("Reloaded TLS certificate {}: {}", files.certificate(), next);
      }
      lastFailure = "";
    } catch (IOException | RuntimeException e) {
      String failure = String.valueOf(e.getMessage());
      if (!failure.equals(lastFailure)) {
        LOG.warn(
            "Cannot reload {}, keeping the loaded certificate: {}", files.certificate(), failure);
      }
      lastFailure = failure;
    }
    warnOfExpiry(now);
  }

  private void requireNoWorse(TlsMaterial next, Instant now) throws IOException {
    if (material.isValidAt(now) && !next.isValidAt(now)) {
      throw new IOException("the new certificate is not valid now (" + next + ")");
    }
  }

  private T build(TlsMaterial next) throws IOException {
    if (!next.keyMatchesCertificate()) {
      throw new IOException(
          "the key in %s does not match the first certificate in %s"
              .formatted(files.key(), files.certificate()));
    }
    return factory.build(next);
  }

  /** Warns during the last tenth of the validity period, and outside of it. */
  private void warnOfExpiry(Instant now) {
    Duration margin = Duration.between(material.notBefore(), material.notAfter()).dividedBy(10);
    boolean valid = material.isValidAt(now);
    if ((!valid || !material.isValidAt(now.plus(margin))) && now.isAfter(nextExpiryWarning)) {
      LOG.warn(
          "TLS certificate {} {}: {}",
          files.certificate(),
          valid ? "expires soon" : "is not valid now",
          material);
      nextExpiryWarning = now.plus(WARNING_INTERVAL);
    }
  }
}
