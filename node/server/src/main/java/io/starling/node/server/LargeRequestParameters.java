package io.starling.node.server;

import io.starling.node.client.server.Parameter;
import io.starling.node.command.LargeLimits;
import io.starling.node.settings.InvalidSettingException;
import io.starling.node.settings.LargeRequestSettings;
import io.starling.node.settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The rows of CONFIG about large requests. A change applies to this node's later requests. */
final class LargeRequestParameters {
  private LargeRequestParameters() {}

  static List<Parameter> of(
      AtomicReference<LargeLimits> limits, long memoryBytes, Runnable onChange) {
    List<Parameter> rows = new ArrayList<>();
    LargeRequestSettings.LIMITS.forEach(setting -> rows.add(row(setting, limits, onChange)));
    rows.add(
        Parameter.fixed(
            Setting.LARGE_REQUEST_MEMORY.settingName(), () -> Long.toString(memoryBytes)));
    return rows;
  }

  private static Parameter row(
      Setting setting, AtomicReference<LargeLimits> limits, Runnable onChange) {
    return new Parameter(
        setting.settingName(),
        () -> LargeRequestSettings.text(limits.get(), setting),
        text -> {
          try {
            LargeLimits _ = LargeRequestSettings.with(limits.get(), setting, text);
            return new Parameter.Plan.Accepted(() -> {
              limits.updateAndGet(now -> LargeRequestSettings.with(now, setting, text));
              onChange.run();
            });
          } catch (InvalidSettingException invalid) {
            return new Parameter.Plan.Rejected(String.valueOf(invalid.getMessage()));
          }
        });
  }
}
