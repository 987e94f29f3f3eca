package io.starling.node.importing.live;

import io.starling.node.importing.source.SourceAddress;
import io.starling.node.remote.Endpoint;
import java.nio.file.Path;
import java.util.List;

/**
 * @param targets nodes of one cluster, tried in turn
 * @param spoolBytesMax of writes that are not yet applied; beyond it they wait at the source
 */
public record LiveSettings(
    SourceAddress source,
    List<Endpoint> targets,
    Path spoolDirectory,
    long spoolBytesMax,
    boolean flushTarget,
    boolean skipUnsupported,
    boolean compare) {}
