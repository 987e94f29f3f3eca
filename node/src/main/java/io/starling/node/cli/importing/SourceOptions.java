package io.starling.node.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.importing.source.SourceAddress;
import io.starling.node.input.InputException;
import io.starling.node.remote.Endpoint;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Secret;
import io.starling.node.settings.TlsFiles;
import io.starling.node.tls.TrustedAuthorities;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * How to log in at the source of an import. No message repeats the URL, which may hold a password.
 */
final class SourceOptions {
  private static final int DEFAULT_PORT = 6379;

  /** Not java.net.URI, which refuses the underscores of container names. */
  private static final Pattern FORM =
      Pattern.compile(
          "redis(?<tls>s)?://(?:(?<user>[^:]*)(?::(?<password>.*))?@)?(?<address>[^@/?#]+)(?:/0?)?");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--source-password-file",
      paramLabel = "FILE",
      description =
          "File with the source's password. Overrides the URL and STARLING_SOURCE_PASSWORD.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--source-tls-ca",
      paramLabel = "FILE",
      description = "For rediss://: certificates to trust (PEM). Default: the JDK's authorities.")
  private @Nullable Path authorities;

  @Option(
      names = "--source-tls-cert",
      paramLabel = "FILE",
      description = "For rediss://: a client certificate (PEM).")
  private @Nullable Path certificate;

  @Option(
      names = "--source-tls-key",
      paramLabel = "FILE",
      description = "Its private key, if that is in another file.")
  private @Nullable Path key;

  @Option(
      names = "--sentinel-name",
      paramLabel = "NAME",
      description = "If the URL is that of a Sentinel with several primaries: which to import.")
  private @Nullable String sentinelName;

  @Option(
      names = "--sentinel-password-file",
      paramLabel = "FILE",
      description = "File with the Sentinel's password, if that differs from the primary's.")
  private @Nullable Path sentinelPasswordFile;

  SourceAddress address(String url) throws CommandFailedException, IOException {
    return new SourceAddress(
        endpoint(url),
        sentinelName,
        sentinelPasswordFile == null
            ? null
            : read("--sentinel-password-file", sentinelPasswordFile));
  }

  Endpoint endpoint(String url) throws CommandFailedException, IOException {
    Matcher parts = FORM.matcher(url);
    if (!parts.matches()) {
      throw malformed();
    }
    boolean tls = parts.group("tls") != null;
    if ((!tls && (authorities != null || certificate != null))
        || (key != null && certificate == null)) {
      throw new ParameterException(
          spec.commandLine(),
          "--source-tls-* needs a rediss:// URL, and a key needs its certificate.");
    }
    try {
      return new Endpoint(
          HostAndPort.parse(parts.group("address"), DEFAULT_PORT),
          decoded(parts.group("user")),
          password(decoded(parts.group("password"))),
          tls ? sockets() : null);
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  private ParameterException malformed() {
    return new ParameterException(
        spec.commandLine(),
        "Write the source as redis[s]://[USER[:PASSWORD]@]HOST[:PORT]. All databases are imported.");
  }

  private static @Nullable String decoded(@Nullable String part) {
    return part == null || part.isEmpty()
        ? null
        : URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
  }

  private @Nullable String password(@Nullable String inUrl) throws CommandFailedException {
    if (passwordFile == null) {
      String text = inUrl == null ? System.getenv("STARLING_SOURCE_PASSWORD") : inUrl;
      return text == null || text.isEmpty() ? null : text;
    }
    return read("--source-password-file", passwordFile);
  }

  private static String read(String option, Path file) throws CommandFailedException {
    try {
      return Secret.load(file).text();
    } catch (InputException e) {
      throw new CommandFailedException(option + " " + e.getMessage());
    }
  }

  private SSLSocketFactory sockets() throws IOException {
    if (certificate != null) {
      return TrustedAuthorities.withCertificate(
              new TlsFiles(certificate, key == null ? certificate : key, authorities))
          .getSocketFactory();
    }
    return authorities == null
        ? (SSLSocketFactory) SSLSocketFactory.getDefault()
        : TrustedAuthorities.context(authorities).getSocketFactory();
  }
}
