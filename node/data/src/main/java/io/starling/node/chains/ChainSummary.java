package io.starling.node.chains;

import java.util.List;

/**
 * The significant transitions on the connections of one event loop.
 *
 * @param commands each a command name and a key pattern, such as {@code GET user:*}
 */
public record ChainSummary(List<Transition<String>> commands, List<Transition<Integer>> segments) {
  public static final ChainSummary NONE = new ChainSummary(List.of(), List.of());
}
