/** Commands that run nodes or generate load. */
@NullMarked
package io.starling.node.cli.run;

import org.jspecify.annotations.NullMarked;
