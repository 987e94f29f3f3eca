package io.starling.node.client.tracking;

import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The options of CLIENT TRACKING.
 *
 * @param redirect the id of the connection that gets the invalidations; 0 for the caller
 * @param prefixes at least one in the broadcasting mode
 */
record TrackingOptions(Mode mode, boolean noLoop, long redirect, List<Key> prefixes) {
  /** Which keys are tracked. */
  enum Mode {
    DEFAULT,
    BCAST,
    OPTIN,
    OPTOUT;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static TrackingOptions parse(ArgumentReader words) {
    Mode mode = Mode.DEFAULT;
    boolean noLoop = false;
    long redirect = 0;
    List<Key> prefixes = new ArrayList<>();
    while (words.hasNext()) {
      if (words.take("noloop")) {
        noLoop = true;
      } else if (words.take("prefix", 1)) {
        prefixes.add(Key.of(words.next()));
      } else if (redirect == 0 && words.take("redirect", 1)) {
        redirect = Integers.parse(words.next());
      } else {
        mode = choose(mode, words.next());
      }
    }
    if (mode != Mode.BCAST && !prefixes.isEmpty()) {
      throw new RefusedException("PREFIX requires BCAST");
    }
    return new TrackingOptions(
        mode,
        noLoop,
        redirect,
        mode == Mode.BCAST && prefixes.isEmpty() ? List.of(Key.of("")) : prefixes);
  }

  private static Mode choose(Mode earlier, byte[] word) {
    Mode named =
        Stream.of(Mode.BCAST, Mode.OPTIN, Mode.OPTOUT)
            .filter(mode -> Ascii.spells(word, mode.word()))
            .findFirst()
            .orElseThrow(RefusedException::syntaxError);
    if (earlier != Mode.DEFAULT && earlier != named) {
      throw new RefusedException("only one of BCAST, OPTIN and OPTOUT can be given");
    }
    return named;
  }
}
