/** Many small data-plane messages in one peer message (docs/design/wire-protocol.md#bundles). */
@NullMarked
package io.starling.node.wire.bundle;

import org.jspecify.annotations.NullMarked;
