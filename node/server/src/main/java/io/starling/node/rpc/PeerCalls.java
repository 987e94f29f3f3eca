package io.starling.node.rpc;

import io.starling.node.rpc.CallMessage.Request;
import io.starling.node.rpc.CallMessage.Response;
import io.starling.node.rpc.CallResult.Status;
import io.starling.storage.id.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Both ends of the call protocol. Every call completes exactly once, and its action runs at most
 * once.
 *
 * <p>Nothing is resent. A request names the target's incarnation, so a restarted target does not
 * repeat it. A response names the caller's, so a restarted caller does not match it to a new call.
 * A request that arrives after a later one of the same caller is dropped: a delayed pause cannot
 * undo a resume.
 */
public final class PeerCalls {
  /** Further calls fail without being sent. */
  static final int PENDING_MAX = 1024;

  /** Beyond this, the caller process that has been silent longest is forgotten. */
  private static final int CALLERS_MAX = 4096;

  private final long incarnation;
  private final Output output;
  private final TreeMap<Long, Pending> pending = new TreeMap<>();
  private final LinkedHashMap<Endpoint, Long> highestReceived = new LinkedHashMap<>();
  private long lastNumber;

  /** One process of a node. */
  public record Endpoint(NodeId node, long incarnation) {}

  /** The effects of the protocol. */
  public interface Output {
    /** Returns false if the message was certainly not sent. */
    boolean send(NodeId to, CallMessage message);

    /** Starts an action, whose result is to be passed to {@link PeerCalls#respond}. */
    void perform(NodeId caller, PeerAction action, Request request);
  }

  private record Pending(NodeId target, long deadlineNanos, Consumer<CallResult> completion) {}

  public PeerCalls(long incarnation, Output output) {
    this.incarnation = incarnation;
    this.output = output;
  }

  /**
   * Starts a call. It completes at the latest in the first {@link #expire} after the action's
   * timeout.
   */
  public void call(
      Endpoint target,
      PeerAction action,
      Map<String, String> parameters,
      long nowNanos,
      Consumer<CallResult> completion) {
    if (!Request.fits(parameters)) {
      completion.accept(
          new CallResult(Status.NOT_SENT, "was not asked: too many or too long parameters"));
      return;
    }
    if (pending.size() >= PENDING_MAX) {
      completion.accept(
          new CallResult(Status.NOT_SENT, "was not asked: too many calls are pending"));
      return;
    }
    Request request =
        new Request(
            incarnation,
            ++lastNumber,
            target.incarnation(),
            action.wireName(),
            new TreeMap<>(parameters));
    if (output.send(target.node(), request)) {
      pending.put(
          request.number(),
          new Pending(target.node(), nowNanos + action.timeout().toNanos(), completion));
    } else {
      completion.accept(new CallResult(Status.NOT_SENT, "is unreachable"));
    }
  }

  /** Handles a message from an authenticated peer. */
  public void receive(NodeId from, CallMessage message) {
    switch (message) {
      case Request request -> serve(from, request);
      case Response response -> complete(from, response);
    }
  }

  private void serve(NodeId from, Request request) {
    // No refusal is sent: it would be wrong if the request has already been performed.
    if (request.targetIncarnation() != incarnation || !advance(from, request)) {
      return;
    }
    PeerAction.named(request.action())
        .ifPresentOrElse(
            action -> output.perform(from, action, request),
            () -> respond(from, request, false, "this action is not available to peers"));
  }

  /** Records the request's number; false if it is not the caller's highest so far. */
  private boolean advance(NodeId from, Request request) {
    Endpoint caller = new Endpoint(from, request.callerIncarnation());
    if (request.number() <= highestReceived.getOrDefault(caller, 0L)) {
      return false;
    }
    highestReceived.putLast(caller, request.number());
    if (highestReceived.size() > CALLERS_MAX) {
      highestReceived.pollFirstEntry();
    }
    return true;
  }

  /** Sends the result of an action. A result over the size limit becomes an error. */
  public void respond(NodeId caller, Request request, boolean done, String text) {
    boolean fits = text.length() <= CallMessage.TEXT_LENGTH_MAX;
    boolean _ =
        output.send(
            caller,
            new Response(
                request.callerIncarnation(),
                request.number(),
                done && fits,
                fits ? text : "the response is too large"));
  }

  private void complete(NodeId from, Response response) {
    Pending call = pending.get(response.number());
    if (call != null && response.callerIncarnation() == incarnation && call.target().equals(from)) {
      pending.remove(response.number());
      call.completion()
          .accept(new CallResult(response.done() ? Status.DONE : Status.REFUSED, response.text()));
    }
  }

  /** Completes the calls whose timeout has passed. */
  public void expire(long nowNanos) {
    Predicate<Pending> overdue = call -> nowNanos - call.deadlineNanos() >= 0;
    List<Pending> expired = pending.values().stream().filter(overdue).toList();
    pending.values().removeIf(overdue);
    expired.forEach(call -> call.completion().accept(CallResult.NO_RESPONSE));
  }
}
