package io.starling.node.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.rpc.CallMessage.Request;
import io.starling.node.rpc.CallMessage.Response;
import io.starling.node.rpc.CallResult.Status;
import io.starling.node.rpc.PeerCalls.Endpoint;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeerCallsTest {
  private static final Endpoint PEER = new Endpoint(new NodeId(0, 2), 20);

  private final List<CallMessage> sent = new ArrayList<>();
  private final List<PeerAction> performed = new ArrayList<>();
  private final List<Status> results = new ArrayList<>();
  private final PeerCalls calls =
      new PeerCalls(
          10,
          new PeerCalls.Output() {
            @Override
            public boolean send(NodeId to, CallMessage message) {
              return sent.add(message);
            }

            @Override
            public void perform(NodeId caller, PeerAction action, Request request) {
              performed.add(action);
            }
          });

  private void call(String node) {
    calls.call(
        PEER, PeerAction.DRAIN, Map.of("node", node), 0, result -> results.add(result.status()));
  }

  @Test
  void refusesAnActionThatIsNotOnTheList() {
    calls.receive(PEER.node(), new Request(20, 1, 10, "accept-loss", new TreeMap<>()));
    assertEquals(List.of(), performed);
    assertEquals(
        List.of(new Response(20, 1, false, "this action is not available to peers")), sent);
  }

  @Test
  void limitsPendingCallsUntilTheyExpire() {
    for (int i = 0; i <= PeerCalls.PENDING_MAX; i++) {
      call("a");
    }
    calls.expire(PeerAction.DRAIN.timeout().toNanos() - 1);
    assertEquals(List.of(Status.NOT_SENT), results);
    calls.expire(PeerAction.DRAIN.timeout().toNanos());
    call("a");
    assertEquals(PeerCalls.PENDING_MAX + 1, sent.size());
  }

  @Test
  void limitsTheSizeOfRequestsAndResponses() {
    call("a".repeat(CallMessage.PARAMETER_LENGTH_MAX + 1));
    assertEquals(List.of(Status.NOT_SENT), results);
    calls.respond(
        PEER.node(),
        new Request(20, 1, 10, "moves", new TreeMap<>()),
        true,
        "a".repeat(CallMessage.TEXT_LENGTH_MAX + 1));
    assertEquals(List.of(new Response(20, 1, false, "the response is too large")), sent);
  }

  @Test
  void acceptsAResponseOnlyFromTheNodeThatWasCalled() {
    call("a");
    calls.receive(new NodeId(0, 3), new Response(10, 1, false, ""));
    calls.receive(PEER.node(), new Response(10, 1, true, ""));
    assertEquals(List.of(Status.DONE), results);
  }
}
