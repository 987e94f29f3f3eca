package io.starling.node.loop;

import io.starling.node.command.Command;
import io.starling.node.command.CommandServices;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.EventClass;
import io.starling.node.command.LargeLimits;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.id.KnownLayout;
import java.util.List;
import java.util.function.LongConsumer;

/** The command services that any thread of a node may use. */
abstract class NodeCommandServices implements CommandServices {
  final NodeServices node;

  NodeCommandServices(NodeServices node) {
    this.node = node;
  }

  @Override
  public final long encoding(EncodingParameter parameter) {
    Long changed = node.encodings().get(parameter);
    return changed == null ? parameter.defaultValue() : changed;
  }

  @Override
  public final KnownLayout layouts() {
    return node.layouts();
  }

  @Override
  public final Compression compression() {
    return node.compression();
  }

  @Override
  public final LargeLimits limits() {
    return node.limits().get();
  }

  @Override
  public final boolean mayReadAllKeys(String user, List<byte[]> arguments, LongConsumer work) {
    return node.access().users().mayReadAllKeys(user, arguments, work);
  }

  @Override
  public final boolean permits(
      String user, Command command, List<byte[]> arguments, LongConsumer work) {
    return node.access().users().check(user, command, arguments, work) == null;
  }

  @Override
  public final boolean notifies(EventClass eventClass) {
    return node.publisher().notifies(eventClass);
  }

  @Override
  public final boolean notifiesAny() {
    return node.publisher().notifiesAny();
  }

  @Override
  public final long subscriberEstimate(byte[] channel, boolean sharded, LongConsumer work) {
    return node.publisher().localReceivers(channel, sharded, work);
  }

  @Override
  public final void trackReads(long tracker, List<Key> keys) {
    node.tracking().readByScript(tracker, keys);
  }

  @Override
  public final boolean hasQuery(Command command) {
    return node.queries().containsKey(command.name());
  }
}
