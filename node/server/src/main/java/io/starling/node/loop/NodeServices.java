package io.starling.node.loop;

import io.starling.node.acl.AccessControl;
import io.starling.node.catalog.Catalog;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.level.NodeLevel;
import io.starling.node.pubsub.EffectPublisher;
import io.starling.node.script.Scripting;
import io.starling.node.snapshot.Snapshots;
import io.starling.storage.id.SegmentLayout;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What the commands of all event loops share. Any thread.
 *
 * @param encodings the parameters that CONFIG SET has changed
 */
public record NodeServices(
    NodeLevel level,
    Catalog catalog,
    AccessControl access,
    SegmentLayout layout,
    Scripting scripting,
    WakeUps wakeUps,
    Snapshots snapshots,
    EffectPublisher publisher,
    Function<Executor, ScriptStatistics> scriptStatistics,
    Map<EncodingParameter, Long> encodings) {}
