package io.starling.node.control;

import io.starling.forecast.shed.Policy;
import io.starling.gossip.status.Endpoints;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.storage.id.NodeId;
import java.time.Duration;

/**
 * The fixed parameters of a {@link Controller}.
 *
 * @param endpoints the addresses that this node publishes
 * @param grace how long a member may be absent before its copies are replaced
 * @param evacuation the time over which a degraded node transfers its primary roles
 * @param reserveBytesMin the least space reserved for incoming copies
 * @param balancing false leaves out the balance step, so that a plan can be simulated on its own
 */
public record ControllerSettings(
    NodeId self,
    Endpoints endpoints,
    SpreadSettings spread,
    Duration grace,
    Duration evacuation,
    Policy policy,
    ForecasterSettings forecaster,
    MigrationSettings migration,
    long reserveBytesMin,
    boolean balancing) {}
