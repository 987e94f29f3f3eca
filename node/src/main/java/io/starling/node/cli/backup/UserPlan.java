package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Which ACL users a restore sets. Users are lines of ACL LIST, one character for each byte.
 *
 * @param restored in the order to set them: the operator is last, who may lose the right to go on
 * @param kept those that the cluster has with other rules, and that stay as they are
 */
record UserPlan(List<String> restored, List<String> kept) {
  static final UserPlan NONE = new UserPlan(List.of(), List.of());

  /** Unlike {@code reset}, these rules add no flag to the user. */
  private static final String CLEAR = "resetpass resetkeys resetchannels nocommands clearselectors";

  static UserPlan of(List<String> saved, List<String> present, String operator, boolean replace) {
    Map<String, String> presentByName =
        present.stream().collect(Collectors.toMap(UserPlan::name, user -> user));
    List<String> restored = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    for (String user : saved) {
      String existing = presentByName.get(name(user));
      if (!user.equals(existing)) {
        (existing == null || replace ? restored : kept).add(user);
      }
    }
    restored.sort(Comparator.comparing(user -> displayName(user).equals(operator)));
    return new UserPlan(restored, kept);
  }

  static List<byte[]> command(String user) {
    String rules = user.substring(("user " + name(user)).length());
    return Arrays.stream(("ACL SETUSER " + name(user) + " " + CLEAR + rules).split(" ", -1))
        .map(word -> word.getBytes(ISO_8859_1))
        .toList();
  }

  static String displayName(String user) {
    return new String(name(user).getBytes(ISO_8859_1), UTF_8);
  }

  private static String name(String user) {
    return user.split(" ", 3)[1];
  }
}
