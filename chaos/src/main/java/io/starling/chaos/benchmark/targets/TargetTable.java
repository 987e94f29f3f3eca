package io.starling.chaos.benchmark.targets;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.report.Table;
import java.util.EnumMap;
import java.util.Map;

/** Collects the figures of a run that have a target. */
public final class TargetTable {
  private static final Row ABSENT = new Row("not measured", "", "");

  private final Map<SpeedTarget, Row> rows = new EnumMap<>(SpeedTarget.class);

  private record Row(String figure, String met, String sample) {}

  /** Records a figure, with the number of rounds or the time that it is based on. */
  public void put(SpeedTarget target, String figure, boolean met, String sample) {
    rows.put(target, new Row(figure, met ? "yes" : "no", sample));
  }

  /** Records a plain ratio. */
  public void put(SpeedTarget target, double ratio, String sample) {
    put(target, fixed(ratio, 2), target.isMetBy(ratio), sample);
  }

  /** Records a ratio that was measured at another size than the target's, without a verdict. */
  public void putUnjudged(SpeedTarget target, String figure, String sample) {
    rows.put(target, new Row(figure, "not judged", sample));
  }

  /** Records that the run lacked something that the target refers to. */
  public void skip(SpeedTarget target, String needed) {
    rows.put(target, new Row("needs " + needed, "", ""));
  }

  /** Marks the figures that a part did not get to. */
  public void fail(String part) {
    for (SpeedTarget target : SpeedTarget.values()) {
      if (target.part().equals(part)) {
        rows.putIfAbsent(target, new Row("failed", "no", ""));
      }
    }
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /**
   * The table in Markdown.
   *
   * @param earlier a page with an earlier table, which supplies the rows of parts that did not run
   */
  public String markdown(String earlier) {
    Table table = new Table("<figure", ">measured", ">target", "<met", "<based on");
    for (SpeedTarget target : SpeedTarget.values()) {
      Row row = rows.getOrDefault(target, find(target, earlier));
      table.row(target.title(), row.figure(), target.rule(), row.met(), row.sample());
    }
    return table.markdown();
  }

  private static Row find(SpeedTarget target, String page) {
    return page.lines()
        .map(line -> line.split(" *\\| *", -1))
        .filter(cells -> cells.length == 7 && cells[1].equals(target.title()))
        .map(cells -> new Row(cells[2], cells[4], cells[5]))
        .findFirst()
        .orElse(ABSENT);
  }
}
