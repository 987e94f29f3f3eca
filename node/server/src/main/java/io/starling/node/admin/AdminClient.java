package io.starling.node.admin;

import io.starling.node.json.Json;
import io.starling.node.settings.HostAndPort;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Asks the admin port of a node. Blocks, each question for a few seconds at most. */
public final class AdminClient {
  private static final Duration CONNECT_TIME_MAX = Duration.ofSeconds(2);
  private static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(5);
  private static final int ANSWER_BYTES_MAX = 64 << 20;

  private final HostAndPort address;
  private final @Nullable SSLSocketFactory tls;

  public AdminClient(HostAndPort address) {
    this(address, null);
  }

  /**
   * @param tls null for plain HTTP; otherwise the node's certificate must match its address
   */
  public AdminClient(HostAndPort address, @Nullable SSLSocketFactory tls) {
    this.address = address;
    this.tls = tls;
  }

  /** A client of another node, with the same TLS settings. */
  public AdminClient at(HostAndPort other) {
    return new AdminClient(other, tls);
  }

  public HostAndPort address() {
    return address;
  }

  /** Whether the node says that it serves; false as well if it does not answer. */
  public boolean ready() {
    try {
      HttpURLConnection connection = open("/readyz");
      boolean ready = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
      connection.disconnect();
      return ready;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The cluster as the node sees it.
   *
   * @throws IOException if it does not answer, or not as a node does
   */
  public StatusReport status(boolean withSegments) throws IOException {
    return Json.read(
        StatusReport.class, get(withSegments ? "/api/status?segments=true" : "/api/status"));
  }

  /**
   * Has the node do something.
   *
   * @param secret of the cluster; null if the node does not ask for it
   * @return what the node says of it
   * @throws SecretRefusedException if it wants the secret, and not this one
   * @throws IOException if it does not answer, or does not do it
   */
  public String act(String action, Map<String, String> parameters, @Nullable String secret)
      throws IOException {
    HttpURLConnection connection = open("/api/" + action);
    connection.setRequestMethod("POST");
    connection.setRequestProperty("Content-Type", "application/json");
    if (secret != null) {
      connection.setRequestProperty("Authorization", "Bearer " + secret);
    }
    connection.setDoOutput(true);
    try (OutputStream body = connection.getOutputStream()) {
      body.write(Json.write(parameters).getBytes(StandardCharsets.UTF_8));
    }
    return successfulBody(connection);
  }

  private int statusCode(HttpURLConnection connection) throws IOException {
    try {
      return connection.getResponseCode();
    } catch (SocketException e) {
      // A TLS port closes a plain connection without an answer.
      if (tls != null || e instanceof ConnectException) {
        throw e;
      }
      throw new IOException(
          e.getMessage() + "; if the port requires TLS, add --admin-tls or --admin-ca FILE", e);
    }
  }

  private String successfulBody(HttpURLConnection connection) throws IOException {
    int code = statusCode(connection);
    if (code != HttpURLConnection.HTTP_OK) {
      InputStream reason = connection.getErrorStream();
      String said =
          reason == null
              ? "HTTP status " + code
              : new String(reason.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8).strip();
      throw code == HttpURLConnection.HTTP_UNAUTHORIZED
          ? new SecretRefusedException(said)
          : new IOException(said);
    }
    return body(connection);
  }

  /** Returns the body of a successful GET. */
  public String get(String path) throws IOException {
    HttpURLConnection connection = open(path);
    return statusCode(connection) == HttpURLConnection.HTTP_NOT_FOUND
        ? body(connection)
        : successfulBody(connection);
  }

  private String body(HttpURLConnection connection) throws IOException {
    try (InputStream body = connection.getInputStream()) {
      byte[] bytes = body.readNBytes(ANSWER_BYTES_MAX + 1);
      if (bytes.length > ANSWER_BYTES_MAX) {
        throw new IOException("the response from " + address + " is larger than 64 MiB");
      }
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (FileNotFoundException e) {
      throw new IOException(address + " is an HTTP server, but not a Starling admin port", e);
    }
  }

  private HttpURLConnection open(String path) throws IOException {
    try {
      URI uri = new URI((tls == null ? "http://" : "https://") + address + path);
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
      if (tls != null) {
        ((HttpsURLConnection) connection).setSSLSocketFactory(tls);
      }
      connection.setConnectTimeout(Math.toIntExact(CONNECT_TIME_MAX.toMillis()));
      connection.setReadTimeout(Math.toIntExact(ANSWER_TIME_MAX.toMillis()));
      connection.setInstanceFollowRedirects(false);
      // An idle connection would hold one of the few that the port accepts.
      connection.setRequestProperty("Connection", "close");
      return connection;
    } catch (URISyntaxException e) {
      throw new IOException(address + " is not a valid address", e);
    }
  }
}
