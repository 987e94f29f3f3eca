package io.starling.chaos.benchmark.comparison;

/** What a load is made of. */
enum Operation {
  GET,
  SET
}
