/**
 * Request and response between nodes, with which one admin port answers for the cluster.
 *
 * <p>Thread rule: a core without threads or clocks, owned by one thread.
 */
@NullMarked
package io.starling.node.rpc;

import org.jspecify.annotations.NullMarked;
