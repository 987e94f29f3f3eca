/**
 * Loads the content of RDB files into a cluster, as a client of its plain port. Start at {@link
 * io.starling.node.importing.Loader}. One thread uses each object, unless a method says otherwise.
 */
@NullMarked
package io.starling.node.importing;

import org.jspecify.annotations.NullMarked;
