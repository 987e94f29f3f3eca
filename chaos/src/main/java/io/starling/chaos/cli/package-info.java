/** Registers the commands of this module with the command line. Runs on the main thread. */
@NullMarked
package io.starling.chaos.cli;

import org.jspecify.annotations.NullMarked;
