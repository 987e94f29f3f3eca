/**
 * Transactions across segments: what drivers and participants share. See
 * docs/design/transactions.md.
 */
@NullMarked
package io.starling.node.transaction;

import org.jspecify.annotations.NullMarked;
