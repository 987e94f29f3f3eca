package io.starling.chaos.checker;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Jepsen recorded of a register, and what others found of it.
 *
 * @param name of the record where it was published
 * @param linearizable the published verdict
 */
record JepsenHistory(String name, boolean linearizable, List<Operation> operations) {
  private static final String FILE = "/histories/jepsen-etcd.txt";
  private static final String KEY = "register";
  private static final Pattern WORD =
      Pattern.compile("(?<process>\\d+)(?::(?<call>[rwc]\\d*)|=(?<value>\\w*)|(?<other>[!?]))");

  /** A call whose end was not seen yet. */
  private record Asked(long tick, Call call) {}

  /** All that are in the file; its first lines say how they are written. */
  static List<JepsenHistory> all() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(JepsenHistory.class.getResourceAsStream(FILE), FILE)) {
      List<JepsenHistory> all = new ArrayList<>();
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      for (String paragraph : text.split("\n\n", /* limit= */ -1)) {
        if (!paragraph.startsWith("#")) {
          String[] words = paragraph.strip().split("\\s+", /* limit= */ -1);
          List<String> events = List.of(words).subList(2, words.length);
          all.add(new JepsenHistory(words[0], words[1].equals("yes"), operations(events)));
        }
      }
      return all;
    }
  }

  private static List<Operation> operations(List<String> events) {
    List<Operation> operations = new ArrayList<>();
    Map<Integer, Asked> open = new HashMap<>();
    for (int tick = 0; tick < events.size(); tick++) {
      Matcher word = WORD.matcher(events.get(tick));
      if (!word.matches()) {
        throw new IllegalArgumentException(events.get(tick));
      }
      int process = Integer.parseInt(word.group("process"));
      String asks = word.group("call");
      if (asks != null) {
        open.put(process, new Asked(tick, call(asks)));
      } else {
        Asked asked = Objects.requireNonNull(open.remove(process), events.get(tick));
        operations.add(
            new Operation(process, asked.tick(), tick, asked.call(), outcome(asked.call(), word)));
      }
    }
    return operations;
  }

  private static Call call(String word) {
    return switch (word.charAt(0)) {
      case 'r' -> new Call.Read(KEY);
      case 'w' -> new Call.Write(KEY, word.substring(1));
      default -> new Call.CompareAndSet(KEY, word.substring(1, 2), word.substring(2));
    };
  }

  private static Outcome outcome(Call call, Matcher word) {
    String value = word.group("value");
    if (value == null) {
      return word.group("other").equals("!") ? Outcome.DECLINED : Outcome.UNKNOWN;
    }
    if (call instanceof Call.Read) {
      return new Outcome.Returned(value.equals("nil") ? null : value);
    }
    return Outcome.APPLIED;
  }
}
