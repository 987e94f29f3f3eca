/** A segment's primary as a participant: locks, waiting requests, intents and commit records. */
@NullMarked
package io.starling.node.transaction.participant;

import org.jspecify.annotations.NullMarked;
