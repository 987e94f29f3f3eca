/**
 * Replicates the catalog without a coordinator. A core: {@link CatalogReplica} belongs to one
 * thread, and the rest is immutable.
 */
@NullMarked
package io.starling.node.catalog.sync;

import org.jspecify.annotations.NullMarked;
