package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.Shortcut;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.routing.Levels;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Both dispatchers of a loop on a fake host. Requests are numbered from 0, and have their numbers
 * as keys.
 */
final class DispatchedRuns implements RunDispatcher.Loop {
  static final NodeId ASKER = new NodeId(0, 9);

  final FakeDispatcherContext host = new FakeDispatcherContext();
  final RequestDispatcher dispatcher;
  final RunDispatcher runs;

  /** To the clients of this node, by request. */
  final TreeMap<Integer, String> replies = new TreeMap<>();

  /** How many replies came in each call to the receiver of a run. */
  final List<Integer> deliveries = new ArrayList<>();

  /** The requests that were taken on their own. */
  final List<Integer> offered = new ArrayList<>();

  final List<RuntimeException> bugs = new ArrayList<>();

  /** What the shortcut does with a request; null is to defer it, or refer to the primary. */
  IntFunction<ShortcutOutcome> outcomes = number -> null;

  /** The shortcut meets a bug after it has queued so many writes. */
  int failingDeferral;

  long nanos = 1_000_000_000;
  private final boolean packs;
  private int asked;

  /**
   * @param packs whether requests come as runs, or one by one
   */
  DispatchedRuns(boolean packs, DispatcherSettings settings) {
    this.packs = packs;
    this.dispatcher = new RequestDispatcher(host, settings, 102, 4, new LoopCounter());
    this.runs = new RunDispatcher(dispatcher, this);
  }

  Now now() {
    return new Now(nanos, 0);
  }

  /** A client sends a command once for each of these segments. */
  void ask(String command, long connection, int... segments) {
    int first = asked;
    RequestRun run = pack(command, connection, segments);
    if (packs) {
      runs.serve(run, run.all(), answered -> receive(run, first, answered), now());
      return;
    }
    for (int i = 0; i < run.size(); i++) {
      int number = first + i;
      dispatcher.serve(run.request(i), reply -> receive(number, reply), now());
    }
  }

  /** The same from another node, which uses the numbers as ids. */
  void askAsPeer(String command, long connection, int... segments) {
    long[] ids = IntStream.range(asked, asked + segments.length).asLongStream().toArray();
    ForwardedRun forwarded = new ForwardedRun(pack(command, connection, segments), ids);
    if (packs) {
      runs.serveForwarded(ASKER, forwarded, forwarded.run().all(), now());
      return;
    }
    for (int i = 0; i < ids.length; i++) {
      dispatcher.serveForwarded(ASKER, forwarded.forward(i), now());
    }
  }

  private RequestRun pack(String command, long connection, int[] segments) {
    List<List<byte[]>> calls =
        IntStream.range(asked, asked + segments.length)
            .mapToObj(number -> Words.of(command, Integer.toString(number)))
            .toList();
    asked += segments.length;
    return RequestRun.pack(
        CommandTable.forSegment(calls.getFirst()),
        new RequestRun.Origin(Levels.DEFAULT, connection, ClientContext.DEFAULT),
        calls,
        i -> segments[i]);
  }

  private void receive(RequestRun run, int first, long answered) {
    deliveries.add(Long.bitCount(answered));
    for (int i = 0; i < run.size(); i++) {
      if ((answered >>> i & 1) != 0) {
        receive(first + i, run.reply(i));
      }
    }
  }

  private void receive(int number, Reply reply) {
    assertNull(replies.put(number, text(reply)), "a second reply to request " + number);
  }

  private static String text(Reply reply) {
    return reply instanceof Reply.Failure failure ? failure.code().name() : Words.show(reply);
  }

  /** These messages arrive together. */
  void receive(List<? extends ForwardMessage> messages) {
    messages.forEach(message -> runs.answered(message, now()));
    runs.endAnswers();
  }

  /** The answer to the message that was sent as this one in order. */
  Answer answer(int sent) {
    Forward forward = host.forward(sent);
    return new Answer(forward.id(), Reply.number(numberOf(forward.request())));
  }

  void tickAfter(long moreNanos) {
    nanos += moreNanos;
    dispatcher.tick(now());
  }

  /** All messages so far, without the ids of forwards. */
  List<String> sent() {
    return host.sent.stream()
        .map(message ->
            switch (message) {
              case Forward forward ->
                  numberOf(forward.request()) + (forward.resumes() ? " resumes" : "");
              case Answer answer -> answer.id() + " is " + text(answer.reply());
              default -> message.id() + " is refused";
            })
        .toList();
  }

  private static int numberOf(SegmentRequest request) {
    return Integer.parseInt(Words.text(request.arguments().get(RequestRun.KEY)));
  }

  @Override
  public Shortcut shortcutOf(Command command) {
    return command.shortcut();
  }

  @Override
  public ShortcutOutcome shortcut(
      RequestRun run, int index, Shortcut shortcut, Deferral deferral, Now now) {
    ShortcutOutcome chosen = outcomes.apply(numberOf(run.request(index)));
    if (chosen == ShortcutOutcome.ANSWERED) {
      run.setReply(index, Reply.OK);
    }
    if (chosen != null) {
      return chosen;
    }
    if (!FakeDispatcherContext.SELF.equals(host.primary)) {
      return ShortcutOutcome.ELSEWHERE;
    }
    host.taken.add(deferral.receiverOf(index));
    if (host.taken.size() == failingDeferral) {
      throw new IllegalStateException("a bug, as the test wants it");
    }
    return ShortcutOutcome.DEFERRED;
  }

  @Override
  public boolean admitsAtOnce(NodeId from, long connection) {
    return true;
  }

  @Override
  public void offer(SegmentRequest request, ReplyReceiver receiver, Now now) {
    offered.add(numberOf(request));
    dispatcher.serve(request, receiver, now);
  }

  @Override
  public void offer(NodeId from, Forward forward, Now now) {
    offered.add(numberOf(forward.request()));
    dispatcher.serveForwarded(from, forward, now);
  }

  @Override
  public ReplyReceiver observe(int segment, ReplyReceiver receiver, Now now) {
    return receiver;
  }

  @Override
  public void observe(int segment, Reply reply, Now now) {}

  @Override
  public void failed(RuntimeException bug) {
    bugs.add(bug);
  }
}
