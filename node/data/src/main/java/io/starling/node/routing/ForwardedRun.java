package io.starling.node.routing;

/**
 * Consecutive {@link ForwardMessage.Forward}s of one peer, none of which resumes.
 *
 * @param ids by the index of their requests
 */
public record ForwardedRun(RequestRun run, long[] ids) {
  public ForwardMessage.Forward forward(int index) {
    return new ForwardMessage.Forward(ids[index], run.request(index));
  }
}
