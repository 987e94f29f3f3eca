package io.starling.node.actions;

import io.starling.node.admin.AdminAction;
import io.starling.node.admin.ExpenseReport;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.client.stats.Expenses;
import io.starling.node.client.stats.Expenses.Kind;
import io.starling.node.load.HotKey;
import io.starling.node.loop.NodeLoops;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The {@code hotkeys} admin action: reports the most requested keys, and what is expensive. */
public record HotKeysAction(NodeId self, NodeLoops loops, Expenses expenses)
    implements AdminAction {
  private static final int KEY_BYTES_MAX = 200;

  @Override
  public Outcome perform(Map<String, String> parameters) {
    List<HotKeyReport> keys =
        loops.all().stream()
            .flatMap(loop -> loop.measure().hotKeys().stream())
            .sorted(Comparator.comparingDouble(HotKey::perSecond).reversed())
            .map(HotKeysAction::report)
            .toList();
    ExpenseReport expensive =
        new ExpenseReport(rank(Kind.COMMAND), rank(Kind.KEY), rank(Kind.CLIENT));
    return new Outcome.Done(new HotKeysReport(self.toHex(), keys, expensive).toJson());
  }

  private List<ExpenseReport.Expense> rank(Kind kind) {
    return ExpenseReport.rank(
        expenses.by(kind).stream()
            .map(each -> new ExpenseReport.Expense(text(each.name()), each.millisPerSecond())));
  }

  private static HotKeyReport report(HotKey key) {
    return new HotKeyReport(
        text(key.key()),
        key.segment(),
        key.readsPerSecond(),
        key.writesPerSecond(),
        key.usualPerSecond(),
        key.share());
  }

  /** What is text as it is; anything else byte by byte, so that no terminal obeys it. */
  static String text(byte[] key) {
    byte[] shown = key.length > KEY_BYTES_MAX ? Arrays.copyOf(key, KEY_BYTES_MAX) : key;
    String text = new String(shown, StandardCharsets.UTF_8);
    boolean plain = text.codePoints().noneMatch(HotKeysAction::isStrange);
    StringBuilder out = new StringBuilder();
    if (plain) {
      out.append(text);
    } else {
      for (byte each : shown) {
        out.append(each > ' ' && each < 0x7f ? (char) each : "\\x%02x".formatted(each));
      }
    }
    return out.append(shown.length < key.length ? "..." : "").toString();
  }

  /** Also what stands for bytes that are no text. */
  private static boolean isStrange(int codePoint) {
    return Character.isISOControl(codePoint)
        || codePoint == 0xfffd
        || Character.getType(codePoint) == Character.FORMAT;
  }
}
