/**
 * Estimates a node's load and its uncertainty, now and at the forecast horizons.
 *
 * <p>Thread rule: the control thread only.
 */
@NullMarked
package io.starling.node.control.outlook;

import org.jspecify.annotations.NullMarked;
