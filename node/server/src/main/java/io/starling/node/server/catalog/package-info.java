/** Drives the catalog with a file, the peer transport and a thread of its own. */
@NullMarked
package io.starling.node.server.catalog;

import org.jspecify.annotations.NullMarked;
