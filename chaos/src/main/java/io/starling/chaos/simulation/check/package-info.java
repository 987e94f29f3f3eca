/**
 * What must hold whatever happens (docs/design/invariants.md): ledgers that see what the nodes do,
 * from outside and all at once, and object at the first contradiction.
 */
@NullMarked
package io.starling.chaos.simulation.check;

import org.jspecify.annotations.NullMarked;
