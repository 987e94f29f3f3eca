package io.starling.node.settings;

import java.io.File;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The texts of all settings after the sources were laid over each other: flag over environment over
 * file over default. An empty text counts as absent, so that {@code STARLING_ZONE=} changes
 * nothing.
 */
public final class SettingSources {
  private static final Logger LOG = LoggerFactory.getLogger(SettingSources.class);

  private final EnumMap<Setting, SettingValue> values = new EnumMap<>(Setting.class);
  private final EnumMap<Setting, String> legacy = new EnumMap<>(Setting.class);

  private SettingSources() {}

  /**
   * Lays the sources over each other.
   *
   * @param flags what the command line says
   * @param environment variables of the process; others than ours are ignored
   * @param file what the configuration file says
   */
  public static SettingSources of(
      Map<Setting, String> flags, Map<String, String> environment, SettingsFile file) {
    SettingSources sources = new SettingSources();
    for (Setting setting : Setting.values()) {
      sources.put(setting, SettingValue.defaultOf(setting));
    }
    file.values().forEach(sources::put);
    sources.legacy.putAll(file.legacy());
    for (Setting setting : Setting.values()) {
      // The current name is applied last, so it overrides an alias.
      for (String name : setting.names().reversed()) {
        String variable = Setting.variable(name);
        sources.put(setting, environment.get(variable), variable);
      }
    }
    flags.forEach((setting, text) -> sources.put(setting, text, setting.flag()));
    sources.legacy.forEach(sources::keepLegacyPath);
    return sources;
  }

  /** A node must not start empty beside the directory that an earlier version filled. */
  private void keepLegacyPath(Setting setting, String path) {
    if (setting.placeholder().matches("DIR|FILE") && new File(path).exists()) {
      String origin = value(setting).origin();
      LOG.warn(
          "{}: using the existing path {}, whose name includes quotes or invisible characters, as earlier versions did. To end this, stop the node and move it to {}",
          origin,
          new File(path).getAbsolutePath(),
          value(setting).text());
      put(setting, new SettingValue(path, origin));
    }
  }

  /**
   * How earlier versions read the value in effect; null if they read it the same, or not at all.
   */
  @Nullable String legacy(Setting setting) {
    return legacy.get(setting);
  }

  private void put(Setting setting, @Nullable String text, String origin) {
    if (text != null && !text.isBlank()) {
      put(setting, new SettingValue(text.strip(), origin));
      legacy.remove(setting);
    }
  }

  private void put(Setting setting, SettingValue value) {
    values.put(setting, value);
  }

  /** The value of a setting; every setting has one. */
  public SettingValue value(Setting setting) {
    SettingValue value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException("no value for " + setting);
    }
    return value;
  }

  /** All settings as a configuration file with the origin of each; secrets are not shown. */
  public String print() {
    StringBuilder out = new StringBuilder();
    for (Setting setting : Setting.values()) {
      SettingValue value = value(setting);
      if (!value.present()) {
        out.append("# %s is not set%n".formatted(setting.settingName()));
      } else if (value.isDefault() && ClusterSettings.INHERITED.contains(setting)) {
        out.append(
            "# %s is inherited from the cluster; %s for a new cluster%n"
                .formatted(setting.settingName(), value.text()));
      } else if (isHidden(setting, value)) {
        out.append(
            "# %s is set by %s, not shown%n".formatted(setting.settingName(), value.origin()));
      } else {
        String line = setting.settingName() + " = " + SettingLine.quote(value.text());
        out.append("%-44s # %s%n".formatted(line, value.origin()));
        for (String alias : setting.names().subList(1, setting.names().size())) {
          String comment = "# " + alias + " = " + SettingLine.quote(value.text());
          out.append("%-44s # alias of %s%n".formatted(comment, setting.settingName()));
        }
      }
    }
    return out.toString();
  }

  private static boolean isHidden(Setting setting, SettingValue value) {
    boolean secretFile = setting == Setting.SECRET_FILE || setting == Setting.PASSWORD_FILE;
    return setting.secret() || (secretFile && Secret.mayBeSecret(value.text()));
  }
}
