package io.starling.node.table;

import java.util.regex.Pattern;

/** What the name of a column suggests about its content. */
public enum ColumnName {
  /** Calendar days. */
  DATE("date|datum|fecha|ds"),
  /** Points in time. A name such as response_time is not one. */
  TIME(
      "[#@_ ]*(time|date|date[ _/]?time|ts|ds|epoch|unix_?time|zeit|datum|fecha|.*timestamp.*)([ _]*\\(?(utc|gmt)\\)?)?"),
  /** Numbered steps of time. */
  STEP("t|step|tick|period|second|minute|hour|day|week|month|year"),
  /** Row numbers, as data frames and databases write them. */
  INDEX("|#|unnamed: ?\\d+|index|idx|id|row|no\\.?|nr\\.?"),
  /** Something that is accessed. */
  KEY("(.*[ _-])?(key|id|user|page|item|object|url|path)(_?id)?"),
  /** A number of requests. */
  COUNT("(.*[ _-])?(count|requests|hits|calls|total|sum)|n|cnt");

  private final Pattern names;

  ColumnName(String names) {
    this.names = Pattern.compile(names, Pattern.CASE_INSENSITIVE);
  }

  /** Whether the name, in any letter case, suggests this content. */
  public boolean matches(String name) {
    return name.length() <= 200 && names.matcher(name).matches();
  }
}
