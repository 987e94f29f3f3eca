package io.starling.node.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.LoadRequest.Staging;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.ReconnectingClient;
import io.starling.node.remote.RespClient;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores what it visits in a cluster. Each key appears whole or not at all. A failure leaves the
 * visitor's methods as an {@link UncheckedIOException}, after which the loader can only be closed.
 */
public final class Loader implements RdbVisitor, AutoCloseable {
  private final TargetLimits limits;
  private final ExistingKeys existing;
  private final Consumer<Omission> omissions;
  private final ReconnectingClient connection;
  private final LoadPipeline pipeline;
  private final SegmentBatches batches;
  private final AtomicReference<LoadTotals> totals = new AtomicReference<>(LoadTotals.NONE);
  private BiConsumer<String, byte[]> auxListener = (name, content) -> {};
  private @Nullable ValueCutter value;

  private Loader(
      ReconnectingClient connection,
      SegmentLayout layout,
      TargetLimits limits,
      ExistingKeys existing,
      Consumer<Omission> omissions) {
    this.limits = limits;
    this.existing = existing;
    this.omissions = omissions;
    this.connection = connection;
    this.pipeline = new LoadPipeline(connection, existing, this::count, this::omit);
    this.batches = new SegmentBatches(layout, this::submit);
  }

  public static Loader open(Endpoint target, ExistingKeys existing, Consumer<Omission> omissions)
      throws IOException {
    return open(target, existing, omissions, List.of());
  }

  /** The commands of {@code greeting} are sent first on each connection that writes. */
  public static Loader open(
      Endpoint target,
      ExistingKeys existing,
      Consumer<Omission> omissions,
      List<List<byte[]>> greeting)
      throws IOException {
    return new Loader(
        ReconnectingClient.patient(List.of(target), TargetCluster.TIMEOUT, greeting),
        TargetCluster.layout(target),
        TargetCluster.limits(target),
        existing,
        omissions);
  }

  public TargetLimits limits() {
    return limits;
  }

  @Override
  public int elementBytesMax() {
    return limits.elementBytesMax();
  }

  @Override
  public boolean takesFieldExpiry() {
    return limits.largeRequests();
  }

  public void onAux(BiConsumer<String, byte[]> listener) {
    auxListener = listener;
  }

  @Override
  public void aux(String name, byte[] content) {
    auxListener.accept(name, content);
  }

  @Override
  public void function(byte[] code) {
    try {
      pipeline.finish();
      loadLibrary(code);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void begin(RdbKey key) {
    value = new ValueCutter(key, this::submit);
  }

  @Override
  public void part(ValuePart part) {
    Objects.requireNonNull(value).add(part);
  }

  @Override
  public void end() {
    Objects.requireNonNull(value).finish(batches);
    value = null;
  }

  @Override
  public void unsupported(RdbKey key, String reason) {
    Staging begun = value == null ? null : value.staging();
    value = null;
    if (begun != null) {
      try {
        pipeline.finish();
        pipeline.submit(begun);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    omit(limits.omission(key, reason));
  }

  @Override
  public void unsupportedData(String what) {
    omit(Omission.ofData(what));
  }

  /** Returns when the cluster has confirmed all keys so far. More may follow. */
  public LoadTotals finish() throws IOException {
    try {
      batches.flush();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
    pipeline.finish();
    return totals();
  }

  /** For any thread. */
  public LoadTotals totals() {
    return Objects.requireNonNull(totals.get());
  }

  @Override
  public void close() {
    pipeline.abandon();
    connection.close();
  }

  private void loadLibrary(byte[] code) throws IOException {
    List<byte[]> command =
        existing == ExistingKeys.REPLACE
            ? RespClient.words("FUNCTION", "LOAD", "REPLACE")
            : RespClient.words("FUNCTION", "LOAD");
    command.add(code);
    String library = "function library \"" + new String(code, UTF_8).split("[^ -~]", 2)[0] + '"';
    if (pipeline.callWithRetries(library, 0, command).reply() instanceof Reply.Failure failure) {
      if (failure.code() != ErrorCode.ERR) {
        throw new IOException("cannot load " + library + ": " + failure.line());
      }
      List<byte[]> list = RespClient.words("FUNCTION", "LIST", "WITHCODE");
      if (!contains(pipeline.callWithRetries(library, 0, list).reply(), code)) {
        omit(new Omission(library, failure.text(), /* byCluster= */ true));
        return;
      }
    }
    count(LoadTotals.ONE_LIBRARY);
  }

  private static boolean contains(Reply reply, byte[] code) {
    return reply instanceof Reply.Array array
        ? array.items().stream().anyMatch(item -> contains(item, code))
        : reply instanceof Reply.Bulk bulk && Arrays.equals(bulk.bytes(), code);
  }

  private void submit(LoadRequest request) {
    try {
      pipeline.submit(request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void omit(Omission omission) {
    count(LoadTotals.ONE_OMISSION);
    omissions.accept(omission);
  }

  private void count(LoadTotals more) {
    totals.accumulateAndGet(more, LoadTotals::plus);
  }
}
