package io.starling.node.server;

import io.starling.node.client.server.Parameter;
import io.starling.node.command.EncodingParameter;
import io.starling.node.settings.SettingText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows of CONFIG about the encoding of values (docs/use/data-types.md#encoding-parameters). */
final class EncodingParameters {
  private EncodingParameters() {}

  /**
   * @param changed the values that differ from the defaults
   */
  static List<Parameter> of(Map<EncodingParameter, Long> changed) {
    List<Parameter> rows = new ArrayList<>();
    for (EncodingParameter parameter : EncodingParameter.values()) {
      for (String name : parameter.names()) {
        rows.add(
            Parameter.changeable(
                name,
                () -> changed.getOrDefault(parameter, parameter.defaultValue()).toString(),
                text -> parse(parameter, text),
                "argument must be an integer in range",
                value -> changed.put(parameter, value)));
      }
    }
    return rows;
  }

  private static Optional<Long> parse(EncodingParameter parameter, String text) {
    try {
      return Optional.of(
          parameter.defaultValue() < 0 ? Long.parseLong(text) : SettingText.bytes(text));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
