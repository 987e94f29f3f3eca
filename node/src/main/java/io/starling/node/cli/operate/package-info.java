/** Commands that inspect or change a running cluster through its admin API. */
@NullMarked
package io.starling.node.cli.operate;

import org.jspecify.annotations.NullMarked;
