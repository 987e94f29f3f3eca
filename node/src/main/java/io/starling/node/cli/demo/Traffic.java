package io.starling.node.cli.demo;

/** What the marketplace's load is at a given time. */
enum Traffic {
  NORMAL,
  /** Some shops of one node get far more requests, without an announcement. */
  HOT_SPOT,
  /** The same at another node, with an announcement. */
  SALE
}
