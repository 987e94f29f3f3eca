package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.util.DefaultAttributeMap;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.Session;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.ConnectionClock;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.reply.PendingReply;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.client.reply.RequestBarrier;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.resp.ProtocolException;
import io.starling.node.resp.RequestDecoder;
import io.starling.node.resp.RequestLimits;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.Ordering;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a client: takes requests out of what arrives, has each answered, and sends the
 * replies in order, once for all requests that arrived together.
 *
 * <p>Reading stops, and the client with it, while too many replies are to come, while the client
 * does not read its replies, while a command that must not be overtaken is on its way, while it
 * waits for its turn, and for a while after too many errors. What had been received by then waits;
 * it is a packet or two.
 *
 * <p>Once it is ending (QUIT, broken protocol) no more requests are taken; when the last reply was
 * given, it closes its socket.
 *
 * <p>It knows no channel, thread or clock of its own, so the simulator runs it too.
 */
public final class ClientConnection implements ReplyStream.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

  private final ClientPort port;
  private final ClientSocket socket;
  private final TaskLoop tasks;
  private final long id;
  private final RequestDecoder decoder;
  private final RequestIntake intake;
  private final ReplyStream replies;
  private final Session session;
  private final ClientActivity activity;
  private final ConnectionTimeouts timeouts;
  private final ReplyErrors errors;
  private final FailedWrites losses;
  private final PipelineEnd pipelineEnd;
  private final ConnectionClock clock;
  private final ConnectionDeparture departure;
  private final LoopMetrics metrics;

  private final Runnable sendAsScheduled = this::sendAsScheduled;

  private final ClientInput input;
  private final InputMemory inputMemory;
  private final RequestBarrier barrier;
  private final Connection handle;
  private boolean decoding;

  /** Whether no whole request was left when requests were last taken. */
  private boolean tookAll;

  private boolean awaitsTurn;
  private boolean sendScheduled;
  private boolean inputEnded;
  private boolean ending;
  private boolean reading = true;
  private boolean closing;
  private boolean aborted;

  ClientConnection(ClientPort port, ClientSocket socket, ClientLoop loop) {
    long now = port.nanoTime().getAsLong();
    this.port = port;
    this.socket = socket;
    this.departure = new ConnectionDeparture(this, port);
    this.tasks = loop.tasks;
    this.id = port.directory().nextId();
    this.metrics = loop.metrics;
    this.session = port.newSession(id, loop);
    this.activity = new ClientActivity(port, socket, loop, session);
    this.replies =
        new ReplyStream(
            socket,
            this,
            () -> port.settings().get().limits().outputBufferBytes(),
            loop.turns.newWindow(),
            port.memory(),
            activity.recorder(),
            loop.replies);
    this.errors = new ReplyErrors(session, tasks, port.nanoTime(), this::decodeAndSend);
    this.losses = session.router().losses();
    this.pipelineEnd = new PipelineEnd(losses);
    this.clock = new ConnectionClock(now);
    this.inputMemory = new InputMemory(port, session, tasks, this::memoryReady);
    this.decoder = new RequestDecoder(inputMemory);
    this.timeouts =
        new ConnectionTimeouts(
            port, socket, tasks, clock, replies, inputMemory, this::mayTakeRequest);
    this.input = new ClientInput(socket.allocator());
    this.barrier = new RequestBarrier(replies, session.router()::noteAwaitedWrite);
    this.handle =
        new ConnectionHandle(this, port, socket, tasks, replies, new DefaultAttributeMap());
    this.intake = new RequestIntake(this, port, loop, replies);
  }

  /** Takes over bytes that arrived. */
  public void receive(ByteBuf packet) {
    int bytes = packet.readableBytes();
    metrics.inputBytes().add(bytes);
    clock.received(port.nanoTime().getAsLong(), bytes);
    if (ending) {
      packet.release();
      return;
    }
    input.add(packet);
    pipelineEnd.received(bytes);
    session.deliverInvalidations();
    decode();
    regulateReading();
  }

  /** All that arrived together was received: what was answered leaves soon. */
  public void completeBatch() {
    sendSoon();
  }

  /** The client will send no more; what it has asked for is still answered. */
  public void endOfInput() {
    inputEnded = true;
    attendBlocked();
    decodeAndSend();
  }

  /** Perhaps there is room again for requests; also called in the middle of writing. */
  public void resume() {
    // Before more replies fill the room again: a client that reads slowly does read.
    timeouts.noteOutput(port.nanoTime().getAsLong());
    sendSoon();
  }

  /** The connection is gone. */
  void release() {
    end();
    replies.release();
    activity.flush();
    input.release();
    inputMemory.end();
    barrier.release();
  }

  private void decode() {
    ByteBuf bytes = input.buffer();
    if (decoding || bytes == null) {
      return;
    }
    decoding = true;
    try {
      tookAll = false;
      for (int taken = 0; !tookAll && mayTakeRequest(); ) {
        taken += takeRequests(bytes, taken);
      }
    } catch (ProtocolException broken) {
      LOG.debug("Protocol error from client {}: {}", handle.remoteAddress(), broken.getMessage());
      intake.answerBroken(broken);
      end();
    } finally {
      decoding = false;
      intake.forgetInput();
    }
    clock.partOfRequest(decoder.inRequest() && !inputMemory.isWaiting());
    if (ending) {
      input.release();
      inputMemory.release();
    } else if (input.compact()) {
      tookAll = false;
      schedule(this::sendSoon, Duration.ZERO);
    }
  }

  /** Takes a run or a single request, and returns how many requests that were. */
  private int takeRequests(ByteBuf bytes, int before) throws ProtocolException {
    RequestLimits limits = requestLimits();
    boolean begins = decoder.isBetweenRequests() && bytes.isReadable();
    if (begins && losses.any()) {
      pipelineEnd.beforeRequest(input.size(), port.nanoTime().getAsLong());
    }
    int taken =
        begins && !losses.any()
            ? intake.takeRun(bytes, decoder, limits, before)
            : RequestIntake.NO_RUN;
    if (taken == RequestIntake.NO_RUN) {
      List<byte[]> request = decoder.next(bytes, limits);
      if (request == null) {
        tookAll = true;
        inputMemory.expect(session.authenticated() ? decoder.expectedBytes() : 0);
        return 0;
      }
      if (departure.isActive() && departure.endsBefore(request)) {
        return 0;
      }
      taken = intake.take(request, decoder, inputMemory, before) ? 1 : 0;
    }
    if (taken == 0) {
      awaitsTurn = true;
      intake.turns().await(this::takeTurn);
    }
    return taken;
  }

  /** The wait for memory does not count against the client's timeouts. */
  private void memoryReady() {
    long now = port.nanoTime().getAsLong();
    clock.heard(now);
    clock.excuse(now);
    tookAll = false;
    sendSoon();
  }

  TurnBudget.Work work() {
    return intake.turns().work();
  }

  private void takeTurn() {
    awaitsTurn = false;
    decode();
    sendSoon();
  }

  private boolean mayTakeRequest() {
    return !ending
        && !errors.isPaused()
        && !awaitsTurn
        && barrier.isOpen()
        && (session.ordering() == Ordering.DEFAULT || replies.isIdle())
        && !activity.isMidMonitorLine()
        && !inputMemory.isWaiting()
        && (!replies.isFull() || intake.queuesUnread());
  }

  /** Whether to read input that cannot be processed yet. */
  private boolean mayKeepForLater() {
    return !ending
        && !errors.isPaused()
        && session.authenticated()
        && input.size() < inputMemory.readAheadBytes(socket.isWritable());
  }

  private RequestLimits requestLimits() {
    return session.authenticated()
        ? port.settings().get().requests()
        : RequestLimits.UNAUTHENTICATED;
  }

  @Override
  public void onWritten(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      errors.onFailure(failure);
      departure.onFailure(failure.code());
    } else {
      errors.onSuccesses(1);
    }
  }

  @Override
  public void onSuccesses(int count) {
    errors.onSuccesses(count);
  }

  private void decodeAndSend() {
    decode();
    send();
  }

  @Override
  public void onProgress(@Nullable PendingReply answered) {
    if (answered != null) {
      barrier.onAnswered(answered);
    }
    sendSoon();
  }

  /**
   * Sends when all that has arrived at the loop is dealt with: more replies are likely to come, and
   * clients that are woken together cost less than clients woken one by one. Requests for which
   * there was no room go on then as well, and not while who answers is still at it.
   */
  private void sendSoon() {
    if (!sendScheduled) {
      sendScheduled = true;
      tasks.execute(sendAsScheduled);
    }
  }

  private void sendAsScheduled() {
    sendScheduled = false;
    barrier.runPostponedIfDue();
    decode();
    send();
  }

  @Override
  public void onOverflow() {
    abort("unread replies exceed client-output-buffer-limit");
  }

  private void send() {
    session.deliverInvalidations();
    if (activity.pushMonitorOutput(replies)) {
      sendSoon();
    }
    if (losses.any() && !mayReportLoss()) {
      return;
    }
    if (departure.isActive()) {
      departure.advance(replies.isIdle() && input.size() == 0 && !decoder.inRequest());
    }
    replies.flush();
    long now = port.nanoTime().getAsLong();
    metrics.outputBytes().add(replies.takeWrittenBytes());
    replies.count(now);
    timeouts.noteOutput(now);

    if (!holdMemory()) {
      return;
    }
    endIfDue();
    regulateReading();
  }

  /** If reading was off, only another turn shows whether the socket holds more of the pipeline. */
  private boolean mayReportLoss() {
    boolean tookEverything = input.size() == 0 && decoder.isBetweenRequests();
    if (tookEverything && !reading && !inputEnded && mayKeepForLater()) {
      regulateReading();
      schedule(this::sendSoon, Duration.ZERO);
      return false;
    }
    long taken = replies.requestCount();
    pipelineEnd.beforeOutput(taken, taken - replies.waitingCount(), tookEverything);
    return true;
  }

  private boolean holdMemory() {
    boolean held = inputMemory.hold(replies.heldBytes() + input.size(), decoder.heldBytes());
    if (!held) {
      abort("total client memory is over the limit and this client's buffers are still growing");
    }
    return held;
  }

  private void endIfDue() {
    boolean answeredAll = replies.isIdle() && barrier.isOpen();
    boolean nothingToDecode = inputEnded && mayTakeRequest() && (tookAll || input.size() == 0);
    if (answeredAll && !closing && (ending || nothingToDecode)) {
      end();
      closing = true;
      socket.closeAfterOutput(inputEnded);
    }
  }

  private void regulateReading() {
    // After the end of input, Netty has let go of the socket: it would fail to wait for it.
    if (!inputEnded) {
      boolean wanted = closing || mayTakeRequest() || mayKeepForLater();
      if (wanted != reading) {
        reading = wanted;
        socket.setReading(wanted);
      }
    }
  }

  // For the commands of the connection.

  /** Keeps reading a blocked client, and ends its wait if it has left. */
  void attendBlocked() {
    if (session.isBlocked()) {
      barrier.restartHeld(port.nanoTime().getAsLong());
      regulateReading();
      if (inputEnded) {
        end();
        port.dispatch().extensions().forEach(extension -> extension.onAbandoned(handle));
      }
    }
  }

  boolean isEnding() {
    return ending;
  }

  RequestBarrier barrier() {
    return barrier;
  }

  /** Takes no more requests; the connection is closed when all replies were given. */
  void end() {
    ending = true;
    if (session.isBlocked()) {
      barrier.restartHeld(port.nanoTime().getAsLong());
    }
    activity.stopMonitor();
  }

  /** Closes the connection at once. */
  void abort(String reason) {
    if (!aborted) {
      aborted = true;
      LOG.info("Closing client connection {}: {}", handle.remoteAddress(), reason);
      end();
      replies.release();
      socket.close();
    }
  }

  void schedule(Runnable task, Duration delay) {
    tasks.schedule(task, delay.toNanos());
  }

  /** Output is scheduled, so that the loop serves its sockets and timers between two steps. */
  void startMonitor() {
    activity.startMonitor(
        () -> schedule(this::sendSoon, Duration.ZERO),
        () -> kill("MONITOR client is too far behind"));
  }

  void push(Reply message) {
    if (!ending) {
      replies.push(message, session.version());
      if (holdMemory()) {
        sendSoon();
      }
    }
  }

  ClientActivity activity() {
    return activity;
  }

  /** Whether the client has sent more than the request being dispatched: it does not wait. */
  boolean moreFollows() {
    return input.size() > 0;
  }

  Session session() {
    return session;
  }

  public Connection handle() {
    return handle;
  }

  // From any thread.

  @Override
  public long id() {
    return id;
  }

  long inputBytes() {
    return input.size() + Math.max(0, decoder.heldBytes());
  }

  ConnectionClock clock() {
    return clock;
  }

  /** Closes the connection without regard to replies. */
  void kill(String reason) {
    tasks.execute(() -> abort(reason));
  }

  ConnectionDeparture departure() {
    return departure;
  }

  /** Closes the connection if it has been silent, or slow, for too long. */
  void closeIfOverdue(long nowNanos) {
    timeouts.closeIfOverdue(
        nowNanos,
        () -> inputMemory.isWaiting() || activity.isMonitor() || port.dispatch().keepsOpen(handle),
        this::abort);
  }
}
