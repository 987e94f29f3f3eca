package io.starling.node.admin;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContext;
import io.starling.gossip.transport.EventLoops;
import io.starling.node.settings.SecuritySettings.AdminAuth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.ChannelBindException;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/**
 * The HTTP server of the admin port. Everything a client can make grow has a bound here: the
 * request line, the headers, the body, the time to send them, the requests and the number of
 * connections.
 */
public final class AdminServer implements AutoCloseable {
  private static final Duration CLOSE_TIME_MAX = Duration.ofSeconds(1);

  private final DisposableServer server;
  private final LoopResources loops;
  private final Workers workers;
  private final AdminGate gate;

  private AdminServer(
      DisposableServer server, LoopResources loops, Workers workers, AdminGate gate) {
    this.gate = gate;
    this.server = server;
    this.loops = loops;
    this.workers = workers;
  }

  /** Listens and serves all routes at once; see {@link #listen} and {@link #serve}. */
  public static AdminServer start(
      InetSocketAddress address, String ownName, @Nullable String secret, AdminPorts ports) {
    List<String> secrets = secret == null ? List.of() : List.of(secret);
    AdminServer server = listen(address, List.of(ownName), () -> secrets, AdminAuth.REMOTE, null);
    server.serve(ports);
    return server;
  }

  /**
   * Listens. Until {@link #serve} is called, every route but {@code /healthz} answers 503.
   *
   * @param address port 0 takes a free one
   * @param names the host names that requests may use
   * @param secrets those that are accepted at each moment
   * @param auth which changes must show one
   * @param tls null for plain HTTP
   * @throws UncheckedIOException if the address cannot be had
   */
  public static AdminServer listen(
      InetSocketAddress address,
      List<String> names,
      Supplier<List<String>> secrets,
      AdminAuth auth,
      @Nullable SslContext tls) {
    EventLoops.configure();
    LoopResources loops = LoopResources.create("admin", 1, true);
    Workers workers =
        new Workers(
            threads("admin-reader", AdminLimits.WORKERS),
            threads("admin-worker", AdminLimits.WORKERS),
            threads("admin-cluster", AdminLimits.CLUSTER_WORKERS));
    AdminGate gate = new AdminGate(new RequestGuard(names, secrets, auth));
    HttpServer http =
        tls == null
            ? HttpServer.create()
            : HttpServer.create().secure(spec -> spec.sslContext(tls));
    try {
      DisposableServer server =
          AdminLimits.apply(http)
              .bindAddress(() -> address)
              .runOn(loops)
              .handle((request, response) -> handle(gate, workers, request, response))
              .bindNow();
      return new AdminServer(server, loops, workers, gate);
    } catch (RuntimeException e) {
      workers.dispose();
      loops.dispose();
      throw e instanceof ChannelBindException taken ? cannotListen(address, taken) : e;
    }
  }

  private static UncheckedIOException cannotListen(
      InetSocketAddress address, ChannelBindException taken) {
    Throwable cause = taken.getCause() == null ? taken : taken.getCause();
    return new UncheckedIOException(
        "cannot listen on %s port %d, the --admin-port"
            .formatted(address.getAddress().getHostAddress(), address.getPort()),
        new IOException(cause.getMessage(), taken));
  }

  private static Scheduler threads(String name, int count) {
    return Schedulers.newBoundedElastic(count, AdminLimits.WAITING_MAX, name, 60, true);
  }

  /** Separate pools, so that probes and metrics wait neither for actions nor for other nodes. */
  private record Workers(Scheduler reading, Scheduler changing, Scheduler cluster) {
    Scheduler of(AdminRequest request) {
      if (request.path().startsWith("/api/cluster/")) {
        return cluster;
      }
      return request.reads() ? reading : changing;
    }

    void dispose() {
      reading.dispose();
      changing.dispose();
      cluster.dispose();
    }
  }

  /** Sets the startup phase that 503 responses name. */
  public void starting(String phase) {
    gate.starting(phase);
  }

  /** Serves all routes from now on. */
  public void serve(AdminPorts ports) {
    gate.open(new AdminSite(ports));
  }

  /** Where it listens. */
  public InetSocketAddress address() {
    return (InetSocketAddress) server.address();
  }

  /** Stops listening and closes its connections; waits a moment for what is being answered. */
  @Override
  public void close() {
    server.disposeNow(CLOSE_TIME_MAX);
    Mono.when(
            workers.reading().disposeGracefully(),
            workers.changing().disposeGracefully(),
            workers.cluster().disposeGracefully())
        .timeout(CLOSE_TIME_MAX, Mono.fromRunnable(workers::dispose))
        .block();
    loops.disposeLater(Duration.ZERO, CLOSE_TIME_MAX).block();
  }

  private static Mono<Void> handle(
      AdminGate gate, Workers workers, HttpServerRequest request, HttpServerResponse response) {
    AdminResponse tooLarge = AdminLimits.refusalOfBody(request.requestHeaders());
    if (tooLarge != null) {
      return send(request, response.keepAlive(false), tooLarge);
    }
    return request
        .receive()
        .aggregate()
        .asString()
        .defaultIfEmpty("")
        .flatMap(body -> answer(gate, workers, toAdminRequest(request, body)))
        .publishOn(eventLoopOf(request))
        .flatMap(answer -> send(request, response, answer));
  }

  /**
   * A response that another thread sends can reach the client before Reactor Netty has finished the
   * exchange. It then queues the next request, and never answers it if it asks to close.
   */
  private static Scheduler eventLoopOf(HttpServerRequest request) {
    CompletableFuture<Executor> loop = new CompletableFuture<>();
    request.withConnection(connection -> loop.complete(connection.channel().eventLoop()));
    return Schedulers.fromExecutor(loop.join());
  }

  private static Mono<AdminResponse> answer(AdminGate gate, Workers workers, AdminRequest request) {
    if (AdminGate.answersAtOnce(request)) {
      return Mono.just(gate.answer(request));
    }
    Duration limit = request.reads() ? AdminLimits.READ_TIME_MAX : AdminLimits.CHANGE_TIME_MAX;
    return Mono.fromCallable(() -> gate.answer(request))
        .subscribeOn(workers.of(request))
        .timeout(limit)
        .onErrorResume(failure -> Mono.just(apology(failure)));
  }

  private static AdminResponse apology(Throwable failure) {
    return AdminResponse.text(
        503, "temporarily unavailable: " + failure.getClass().getSimpleName());
  }

  private static AdminRequest toAdminRequest(HttpServerRequest request, String body) {
    String uri = request.uri();
    int question = uri.indexOf('?');
    String path = question < 0 ? uri : uri.substring(0, question);
    String query = question < 0 ? "" : uri.substring(question + 1);
    AdminRequest.Headers headers =
        new AdminRequest.Headers(
            RequestSource.of(request.connectionRemoteAddress(), request.requestHeaders()),
            request.requestHeaders().get(HttpHeaderNames.HOST),
            request.requestHeaders().get(HttpHeaderNames.ORIGIN),
            request.requestHeaders().get(HttpHeaderNames.AUTHORIZATION),
            request.requestHeaders().get(HttpHeaderNames.CONTENT_TYPE));
    return new AdminRequest(request.method().name(), path, query, headers, body);
  }

  private static Mono<Void> send(
      HttpServerRequest request, HttpServerResponse response, AdminResponse answer) {
    response
        .status(HttpResponseStatus.valueOf(answer.status()))
        .header(HttpHeaderNames.CONTENT_TYPE, answer.contentType())
        .header(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .header("X-Content-Type-Options", "nosniff");
    answer.headers().forEach(response::header);
    if (answer.matches(request.requestHeaders().get(HttpHeaderNames.IF_NONE_MATCH))) {
      return response.status(HttpResponseStatus.NOT_MODIFIED).send();
    }
    return response.sendString(Mono.just(answer.body()), StandardCharsets.UTF_8).then();
  }
}
