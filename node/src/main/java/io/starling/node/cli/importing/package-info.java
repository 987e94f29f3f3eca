/** {@code starling import}: its options, progress and report. */
@NullMarked
package io.starling.node.cli.importing;

import org.jspecify.annotations.NullMarked;
