package io.starling.node.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.util.NetUtil;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import jdk.net.ExtendedSocketOptions;

/**
 * A blocking RESP2 connection that can pipeline. One thread may write while another reads. It is
 * unusable after any exception but {@link ErrorReplyException}.
 */
public final class RespClient implements AutoCloseable {
  private static final int CONNECT_MILLIS_MAX = 10_000;
  private static final int LINE_BYTES_MAX = 64 << 10;
  private static final Pattern SERVER_NAME =
      Pattern.compile("(?=.{1,253}$)(?:(?!-)[A-Za-z0-9-]{1,63}(?<!-)(?:\\.(?!$)|$))++");
  private static final int DEPTH_MAX = 16;
  private static final int KEEPALIVE_SECONDS = 5;
  private static final byte[] LINE_END = {'\r', '\n'};

  private final Endpoint endpoint;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  private RespClient(Endpoint endpoint, Socket socket, Duration timeout, Patience patience)
      throws IOException {
    this.endpoint = endpoint;
    this.socket = socket;
    Socket channel = secured(socket, endpoint);
    this.in = new FastInput(new PatientInput(channel.getInputStream(), patience));
    this.out =
        new BufferedOutputStream(
            new TimedOutput(channel.getOutputStream(), timeout, patience, () -> abort(socket)),
            64 << 10);
  }

  /**
   * Connects to the first address of the host that answers, and logs in.
   *
   * @param timeout of each read and write, and up to 10 seconds of connecting; positive
   */
  public static RespClient connect(Endpoint endpoint, Duration timeout) throws IOException {
    return logIn(endpoint, open(endpoint, timeout, Patience.NONE));
  }

  /**
   * The same for requests that may take minutes: a timeout passes while the server answers on
   * another connection. TCP's keepalive finds a connection that is lost meanwhile.
   */
  static RespClient connectPatiently(Endpoint endpoint, Duration timeout) throws IOException {
    return logIn(endpoint, open(endpoint, timeout, Patience.whileAlive(endpoint, timeout)));
  }

  private static RespClient logIn(Endpoint endpoint, RespClient client) throws IOException {
    try {
      if (endpoint.user() != null) {
        client.call("AUTH", endpoint.user(), Objects.requireNonNullElse(endpoint.password(), ""));
      } else if (endpoint.password() != null) {
        client.call("AUTH", endpoint.password());
      }
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  private static RespClient open(Endpoint endpoint, Duration timeout, Patience patience)
      throws IOException {
    int timeoutMillis = Math.toIntExact(timeout.toMillis());
    String problem = "no address";
    for (InetAddress address : InetAddress.getAllByName(endpoint.address().host())) {
      Socket socket = new Socket();
      try {
        socket.connect(
            new InetSocketAddress(address, endpoint.address().port()),
            Math.min(timeoutMillis, CONNECT_MILLIS_MAX));
        socket.setSoTimeout(timeoutMillis);
        socket.setTcpNoDelay(true);
        keepAlive(socket);
        return new RespClient(endpoint, socket, timeout, patience);
      } catch (IOException e) {
        abort(socket);
        problem = e.getMessage();
      }
    }
    throw new IOException("cannot connect to " + endpoint + ": " + problem);
  }

  private static void keepAlive(Socket socket) throws IOException {
    socket.setKeepAlive(true);
    if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
      socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS);
    }
  }

  private static boolean isAddress(String host) {
    return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
  }

  private static Socket secured(Socket socket, Endpoint endpoint) throws IOException {
    SSLSocketFactory factory = endpoint.tls();
    if (factory == null) {
      return socket;
    }
    SSLSocket tls =
        (SSLSocket)
            factory.createSocket(
                socket, endpoint.address().host(), endpoint.address().port(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    // Managed clusters list IP addresses, and have a certificate for their name. The JDK accepts
    // one
    // for the server name, or else for the address.
    if (isAddress(endpoint.address().host())
        && !isAddress(endpoint.givenHost())
        && SERVER_NAME.matcher(endpoint.givenHost()).matches()) {
      parameters.setServerNames(List.of(new SNIHostName(endpoint.givenHost())));
    }
    tls.setSSLParameters(parameters);
    tls.startHandshake();
    return tls;
  }

  /** A mutable list of the words in UTF-8. */
  public static List<byte[]> words(String... words) {
    List<byte[]> encoded = new ArrayList<>();
    for (String word : words) {
      encoded.add(word.getBytes(UTF_8));
    }
    return encoded;
  }

  /** The text of a string, number or error; empty for any other reply. */
  public static String text(Reply reply) {
    return switch (reply) {
      case Reply.Status status -> status.text();
      case Reply.Bulk bulk -> new String(bulk.bytes(), UTF_8);
      case Reply.Number number -> Long.toString(number.value());
      case Reply.Failure failure -> failure.line();
      default -> "";
    };
  }

  /** The items of an array; none for any other reply. */
  public static List<Reply> items(Reply reply) {
    return reply instanceof Reply.Array array ? array.items() : List.of();
  }

  public Reply call(String... words) throws IOException {
    return call(words(words));
  }

  /** Runs a command that must succeed, while no other reply is due. */
  public Reply call(List<byte[]> command) throws IOException {
    send(command);
    flush();
    Reply reply = read();
    if (reply instanceof Reply.Failure failure) {
      throw new ErrorReplyException(endpoint, new String(command.getFirst(), UTF_8), failure);
    }
    return reply;
  }

  public void send(String... words) throws IOException {
    send(words(words));
  }

  /** Buffers a command until {@link #flush}. */
  public void send(List<byte[]> command) throws IOException {
    writeHeader('*', command.size());
    writeArguments(command);
  }

  /** Like {@link #send}, with one more argument that is given in parts and never copied whole. */
  public void sendInParts(List<byte[]> command, ByteBuffer... lastArgument) throws IOException {
    writeHeader('*', command.size() + 1);
    writeArguments(command);
    writeHeader('$', Arrays.stream(lastArgument).mapToInt(ByteBuffer::remaining).sum());
    for (ByteBuffer part : lastArgument) {
      out.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
    }
    out.write(LINE_END);
  }

  private void writeArguments(List<byte[]> arguments) throws IOException {
    for (byte[] argument : arguments) {
      writeHeader('$', argument.length);
      out.write(argument);
      out.write(LINE_END);
    }
  }

  private void writeHeader(char type, int length) throws IOException {
    out.write((type + Integer.toString(length) + "\r\n").getBytes(UTF_8));
  }

  public void flush() throws IOException {
    out.flush();
  }

  /** The next reply, which may be a {@link Reply.Failure}. */
  public Reply read() throws IOException {
    return read(0);
  }

  private Reply read(int depth) throws IOException {
    String line = readLine();
    if (line.isEmpty() || depth > DEPTH_MAX) {
      throw notResp();
    }
    String rest = line.substring(1);
    try {
      return switch (line.charAt(0)) {
        case '+' -> new Reply.Status(rest);
        case '-' -> failure(rest);
        case ':' -> Reply.number(Long.parseLong(rest));
        case '$' -> bulk(Integer.parseInt(rest));
        case '*' -> array(Integer.parseInt(rest), depth);
        default -> throw notResp();
      };
    } catch (NumberFormatException malformed) {
      throw notResp();
    }
  }

  private static Reply failure(String line) {
    for (ErrorCode code : ErrorCode.values()) {
      if (line.startsWith(code.name() + ' ')) {
        return Reply.failure(code, line.substring(code.name().length() + 1));
      }
    }
    return Reply.failure(ErrorCode.CUSTOM, line);
  }

  private Reply bulk(int length) throws IOException {
    if (length < 0) {
      return Reply.NIL;
    }
    byte[] bytes = in.readNBytes(length);
    if (!readLine().isEmpty()) {
      throw notResp();
    }
    return new Reply.Bulk(bytes);
  }

  private Reply array(int count, int depth) throws IOException {
    List<Reply> items = new ArrayList<>();
    while (items.size() < count) {
      items.add(read(depth + 1));
    }
    return count < 0 ? Reply.NIL : new Reply.Array(items);
  }

  /** The next line without its end, which may be a bare line feed. */
  public String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int octet = in.read(); octet != '\n'; octet = in.read()) {
      if (octet < 0) {
        throw new EOFException(endpoint + " closed the connection");
      }
      if (line.size() == LINE_BYTES_MAX) {
        throw notResp();
      }
      if (octet != '\r') {
        line.write(octet);
      }
    }
    return line.toString(UTF_8);
  }

  /** The buffered bytes from the server, for transfers that are not replies. */
  public InputStream input() {
    return in;
  }

  private IOException notResp() {
    return new IOException(
        endpoint + " does not answer in the Redis protocol; check the port and the TLS options");
  }

  /** Any thread may call it, to end a blocked read or write. */
  @Override
  public void close() {
    abort(socket);
  }

  private static void abort(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The descriptor is released in any case.
    }
  }
}
