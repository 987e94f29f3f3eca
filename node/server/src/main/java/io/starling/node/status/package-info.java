/**
 * Views of the node and the cluster for the status API, metrics and Redis clients. Built from
 * snapshots, on any thread.
 */
@NullMarked
package io.starling.node.status;

import org.jspecify.annotations.NullMarked;
