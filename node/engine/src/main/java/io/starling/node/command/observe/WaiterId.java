package io.starling.node.command.observe;

import io.starling.storage.id.NodeId;

/** Names a wait at one segment: the client's node, and a number that it does not reuse. */
public record WaiterId(NodeId node, long number) {}
