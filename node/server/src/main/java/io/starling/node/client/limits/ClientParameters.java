package io.starling.node.client.limits;

import io.starling.node.client.server.Parameter;
import io.starling.node.command.ClientContext;
import io.starling.node.routing.Ordering;
import io.starling.node.settings.InvalidSettingException;
import io.starling.node.settings.LatencySettings;
import io.starling.node.settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The rows of CONFIG that concern clients, and those that tools ask every Redis for. */
public final class ClientParameters {
  private static final String NOT_YES_OR_NO = "argument must be 'yes' or 'no'";

  private ClientParameters() {}

  /**
   * The rows.
   *
   * @param settings read by GET, replaced by SET
   */
  public static List<Parameter> of(AtomicReference<ConnectionSettings> settings) {
    List<Parameter> rows = new ArrayList<>();
    LimitParameter.ALL.forEach(limit -> rows.add(limit.of(settings)));
    LatencySettings.SETTINGS.forEach(setting -> rows.add(latency(setting, settings)));
    rows.add(Parameter.fixed("appendonly", () -> "yes"));
    rows.add(Parameter.fixed("databases", () -> String.valueOf(ClientContext.DATABASES)));
    rows.add(Parameter.fixed("save", () -> ""));
    // The password itself is not kept.
    rows.add(
        Parameter.fixed(
            "requirepass", () -> settings.get().credentials().defaultHasPassword() ? "***" : ""));

    rows.add(
        Parameter.changeable(
            "protected-mode",
            () -> settings.get().protectedMode() ? "yes" : "no",
            ClientParameters::yesOrNo,
            NOT_YES_OR_NO,
            on -> settings.updateAndGet(now -> now.withProtectedMode(on))));
    rows.add(
        Parameter.changeable(
            Setting.ORDERING.settingName(),
            () -> settings.get().ordering().word(),
            Ordering::named,
            "argument must be 'default' or 'strict'",
            chosen -> settings.updateAndGet(now -> now.withOrdering(chosen))));
    rows.add(
        Parameter.changeable(
            Setting.ISOLATE_MSET.settingName(),
            () -> settings.get().isolatesMset() ? "yes" : "no",
            ClientParameters::yesOrNo,
            NOT_YES_OR_NO,
            on -> settings.updateAndGet(now -> now.withIsolatedMset(on))));
    return rows;
  }

  private static Parameter latency(Setting setting, AtomicReference<ConnectionSettings> settings) {
    return new Parameter(
        setting.settingName(),
        () -> settings.get().latency().text(setting),
        text -> {
          try {
            String valid = LatencySettings.DEFAULT.with(setting, text).text(setting);
            return new Parameter.Plan.Accepted(() ->
                settings.updateAndGet(now -> now.withLatency(now.latency().with(setting, valid))));
          } catch (InvalidSettingException invalid) {
            return new Parameter.Plan.Rejected(String.valueOf(invalid.getMessage()));
          }
        });
  }

  private static Optional<Boolean> yesOrNo(String text) {
    return switch (text) {
      case "yes" -> Optional.of(true);
      case "no" -> Optional.of(false);
      default -> Optional.empty();
    };
  }
}
