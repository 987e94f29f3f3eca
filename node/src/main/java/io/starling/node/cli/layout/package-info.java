/** {@code starling layout}: key groups, splits and merges. */
@NullMarked
package io.starling.node.cli.layout;

import org.jspecify.annotations.NullMarked;
