/**
 * Where scripts and function libraries are kept: in the catalog, at the node that received them,
 * and compiled in each event loop. Each class states its thread rule unless it is immutable.
 */
@NullMarked
package io.starling.node.script;

import org.jspecify.annotations.NullMarked;
