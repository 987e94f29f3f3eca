package io.starling.node.cli;

import io.starling.node.input.InputException;
import io.starling.node.remote.Endpoint;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Secret;
import io.starling.node.settings.TlsFiles;
import io.starling.node.tls.TrustedAuthorities;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of commands that connect to a node's plain client port. */
public final class ConnectionOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description = "Any node of the cluster. Default: 127.0.0.1.")
  private String host = "127.0.0.1";

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Its plain client port. Default: 6379.")
  private int port = 6379;

  @Option(names = "--user", paramLabel = "NAME", description = "ACL user.")
  private @Nullable String user;

  @Option(
      names = "--password",
      paramLabel = "TEXT",
      defaultValue = "${env:STARLING_PASSWORD}",
      showDefaultValue = Visibility.NEVER,
      description = "Password for AUTH. Also read from STARLING_PASSWORD.")
  private @Nullable String password;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File with the password. Overrides --password.")
  private @Nullable Path passwordFile;

  @Option(names = "--tls", description = "Connect with TLS, trusting the JDK's authorities.")
  private boolean tls;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "Connect with TLS, trusting the certificates in this PEM file.")
  private @Nullable Path authorities;

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "Connect with TLS, showing this client certificate (PEM).")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "Its private key, if that is in another file.")
  private @Nullable Path key;

  /** Built once: the files may be pipes. */
  private @Nullable Endpoint endpoint;

  public Endpoint endpoint() throws CommandFailedException {
    if (endpoint == null) {
      endpoint = new Endpoint(address(), user, password(), sockets());
    }
    return endpoint;
  }

  private HostAndPort address() {
    try {
      boolean bareIpv6 = !host.startsWith("[") && host.indexOf(':') != host.lastIndexOf(':');
      return bareIpv6 ? new HostAndPort(host, port) : HostAndPort.parse(host, port);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "Give a name or address with --host, and 1 to 65535 with --port.", e);
    }
  }

  private @Nullable String password() throws CommandFailedException {
    try {
      String text = passwordFile == null ? password : Secret.load(passwordFile).text();
      return text == null || text.isEmpty() ? null : text;
    } catch (InputException e) {
      throw new CommandFailedException("--password-file " + e.getMessage());
    }
  }

  private @Nullable SSLSocketFactory sockets() throws CommandFailedException {
    if (key != null && certificate == null) {
      throw new ParameterException(spec.commandLine(), "--tls-key needs --tls-cert.");
    }
    try {
      if (certificate != null) {
        return TrustedAuthorities.withCertificate(
                new TlsFiles(certificate, key == null ? certificate : key, authorities))
            .getSocketFactory();
      }
      if (authorities != null) {
        return TrustedAuthorities.context(authorities).getSocketFactory();
      }
      return tls ? (SSLSocketFactory) SSLSocketFactory.getDefault() : null;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }
}
