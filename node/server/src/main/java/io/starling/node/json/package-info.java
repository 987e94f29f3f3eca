/** The JSON format of reports, requests and state files. Thread-safe. */
@NullMarked
package io.starling.node.json;

import org.jspecify.annotations.NullMarked;
