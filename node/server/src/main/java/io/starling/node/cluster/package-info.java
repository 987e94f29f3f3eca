/**
 * Cluster-wide state: the metadata fixed at bootstrap, and the segments that have lost all copies.
 */
@NullMarked
package io.starling.node.cluster;

import org.jspecify.annotations.NullMarked;
