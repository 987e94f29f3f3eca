package io.starling.node.settings;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The service names for which clients ask a node as their Sentinel. */
public record ServiceNames(List<String> names) {

  private static final Pattern NAME = Pattern.compile("[!-~]{1,256}");

  public ServiceNames {
    names = List.copyOf(names);
  }

  /**
   * @throws IllegalArgumentException if the text is no list of names with commas between them
   */
  static ServiceNames parse(String text) {
    List<String> names =
        Stream.of(text.split(",", -1))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    if (!names.stream().allMatch(ServiceNames::isValid)) {
      throw new IllegalArgumentException(
          "a name has up to 256 printable ASCII characters and no space; separate names with commas");
    }
    return new ServiceNames(names);
  }

  /** Announcements separate their fields with spaces. */
  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  @Override
  public String toString() {
    return String.join(",", names);
  }
}
