package io.starling.node.catalog.sync;

import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Set;

/** The node around a {@link CatalogReplica}. */
public interface CatalogHost {
  /** The other nodes that are connected now. */
  List<NodeId> connected();

  /** The nodes that hold a segment, up or down; empty until this node knows them all. */
  Set<NodeId> holders();

  /** The copies that segments of a new cluster still wait for; 0 afterwards. */
  int foundingCopies();

  /** May lose the message. */
  void send(NodeId to, CatalogMessage message);

  /** Returns {@link Reply#OK} once the state is durable, or else the error for clients. */
  Reply store(CatalogState state);

  /** Puts the content in force. */
  void publish(CatalogSnapshot content);
}
