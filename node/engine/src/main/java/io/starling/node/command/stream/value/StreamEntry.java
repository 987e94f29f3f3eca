package io.starling.node.command.stream.value;

import java.util.List;

/** An entry of a stream, with its field names and values in turn. */
public record StreamEntry(StreamId id, List<byte[]> fields) {}
