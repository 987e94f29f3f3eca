/**
 * Scripts at the client's node: routing, SCRIPT and FUNCTION. Commands start and are answered in
 * the connection's event loop.
 */
@NullMarked
package io.starling.node.client.script;

import org.jspecify.annotations.NullMarked;
