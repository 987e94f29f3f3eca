package io.starling.node.loop;

import io.starling.node.acl.AccessControl;
import io.starling.node.catalog.Catalog;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.LargeLimits;
import io.starling.node.command.NodeQueries;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.level.NodeLevel;
import io.starling.node.pubsub.EffectPublisher;
import io.starling.node.script.Scripting;
import io.starling.node.snapshot.Snapshots;
import io.starling.node.tracking.NoticeReceiver;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.entry.Compression;
import io.starling.storage.id.KnownLayout;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the commands of all event loops share. Any thread.
 *
 * @param queries by the name of their command
 * @param encodings the parameters that CONFIG SET has changed
 * @param limits those in force; CONFIG SET may change them
 * @param scratchDirectory where large requests keep their unlinked files
 */
public record NodeServices(
    NodeLevel level,
    Catalog catalog,
    AccessControl access,
    KnownLayout layouts,
    Scripting scripting,
    WakeUps wakeUps,
    NoticeReceiver tracking,
    Map<String, NodeQueries.Query> queries,
    Snapshots snapshots,
    EffectPublisher publisher,
    Function<Executor, ScriptStatistics> scriptStatistics,
    Map<EncodingParameter, Long> encodings,
    Supplier<LargeLimits> limits,
    RequestMemory memory,
    Path scratchDirectory,
    Compression compression) {}
