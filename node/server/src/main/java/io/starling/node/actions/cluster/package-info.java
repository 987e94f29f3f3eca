/**
 * The routes under {@code /api/cluster/}, which collect data from all nodes or forward an action.
 *
 * <p>Thread rule: entered by admin workers. The work runs on this package's own threads; the
 * control thread only copies history, and event loops only hand over messages.
 */
@NullMarked
package io.starling.node.actions.cluster;

import org.jspecify.annotations.NullMarked;
