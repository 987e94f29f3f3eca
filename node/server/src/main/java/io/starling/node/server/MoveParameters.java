package io.starling.node.server;

import io.starling.node.client.server.Parameter;
import io.starling.node.client.server.Parameter.Plan;
import io.starling.node.controlloop.MigrationThrottle;
import io.starling.node.settings.InvalidSettingException;
import io.starling.node.settings.MoveSettings;
import io.starling.node.settings.Setting;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The parameters of CONFIG that bound the pace of moves. A change lasts until the node stops. */
final class MoveParameters {
  private MoveParameters() {}

  static List<Parameter> of(MigrationThrottle throttle) {
    return List.of(
        parameter(
            throttle,
            Setting.MOVE_BANDWIDTH,
            MoveSettings::bandwidth,
            MoveSettings::withBandwidth,
            "argument must be a memory value from 64kb to 1tb"),
        parameter(
            throttle,
            Setting.MOVE_BANDWIDTH_MIN,
            MoveSettings::bandwidthMin,
            MoveSettings::withBandwidthMin,
            "argument must be a memory value from 0 to 1tb"),
        parameter(
            throttle,
            Setting.REPAIR_GOAL,
            moves -> moves.repairGoal().toMillis() + "ms",
            MoveSettings::withRepairGoal,
            "argument must be a time from 1s to 168h"));
  }

  private static Parameter parameter(
      MigrationThrottle throttle,
      Setting setting,
      Function<MoveSettings, Object> value,
      BiFunction<MoveSettings, String, MoveSettings> with,
      String expected) {
    return new Parameter(
        setting.settingName(),
        () -> value.apply(throttle.settings()).toString(),
        text -> {
          try {
            var _ = with.apply(throttle.settings(), text);
            return new Plan.Accepted(() -> throttle.change(moves -> with.apply(moves, text)));
          } catch (IllegalArgumentException | InvalidSettingException invalid) {
            return new Plan.Rejected(expected);
          }
        });
  }
}
