package io.starling.node.cli.demo;

/** The verdict on one claim of the demo, with the observation that it rests on. */
record Check(boolean passed, String text) {}
