/**
 * The catalog: a small map that every node holds in full, for ACL users, functions, scripts and
 * cluster-wide parameters. See docs/design/catalog.md. {@link Catalog} and its snapshots may be
 * used from any thread.
 */
@NullMarked
package io.starling.node.catalog;

import org.jspecify.annotations.NullMarked;
