package io.starling.node.keypattern;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pattern for whole keys, matched in one pass without backtracking.
 *
 * <p>{@code <name>} takes at least one byte, up to the first occurrence of the byte that follows it
 * in the pattern. {@code *} skips to the first occurrence of the text that follows it, or to the
 * key's suffix if that text ends the pattern.
 */
public final class KeyPattern {
  private static final int LENGTH_MAX = 256;
  private static final Pattern WILDCARD = Pattern.compile("\\*|<([^<>]*)>");

  private final String text;
  private final List<String> dimensions = new ArrayList<>();

  /** One more than there are wildcards; only the first and the last can be empty. */
  private final List<Literal> literals = new ArrayList<>();

  /** For each wildcard, whether it is a placeholder. */
  private final List<Boolean> named = new ArrayList<>();

  private KeyPattern(String text) {
    this.text = text;
    Matcher wildcard = WILDCARD.matcher(text);
    int at = 0;
    while (wildcard.find()) {
      if (at > 0 && wildcard.start() == at) {
        throw new IllegalArgumentException("put a separator such as : between two wildcards");
      }
      addLiteral(text.substring(at, wildcard.start()));
      addWildcard(wildcard.group(1));
      at = wildcard.end();
    }
    addLiteral(text.substring(at));
  }

  /**
   * Reads one pattern.
   *
   * @throws IllegalArgumentException with the pattern and what to change in it
   */
  public static KeyPattern parse(String text) {
    if (text.length() > LENGTH_MAX) {
      throw new IllegalArgumentException("a pattern has at most " + LENGTH_MAX + " characters");
    }
    try {
      return new KeyPattern(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("invalid pattern '" + text + "': " + e.getMessage(), e);
    }
  }

  private void addLiteral(String literal) {
    if (literal.contains("<") || literal.contains(">")) {
      throw new IllegalArgumentException(
          "write a placeholder as <name>, and the characters < and > as \\x3c and \\x3e");
    }
    literals.add(new Literal(Escapes.decode(literal)));
  }

  private void addWildcard(@Nullable String name) {
    named.add(name != null);
    if (name == null) {
      return;
    }
    if (!DimensionValue.isName(name)) {
      throw new IllegalArgumentException(
          "a placeholder's name is a letter and up to 31 more letters, digits, - or _");
    }
    if (dimensions.contains(name)) {
      throw new IllegalArgumentException("<" + name + "> appears twice; replace one with *");
    }
    dimensions.add(name);
  }

  /** The names of the placeholders, in order. */
  public List<String> dimensions() {
    return List.copyOf(dimensions);
  }

  /** Whether the whole key matches. Allocates nothing. */
  public boolean matches(byte[] key) {
    return match(key, null);
  }

  /** The value of each placeholder; empty if the key does not match. */
  public List<DimensionValue> values(byte[] key) {
    List<DimensionValue> values = new ArrayList<>(dimensions.size());
    return match(key, values) ? values : List.of();
  }

  private boolean match(byte[] key, @Nullable List<DimensionValue> values) {
    if (!literals.getFirst().isAt(key, 0)) {
      return false;
    }
    int at = literals.getFirst().length();
    for (int i = 0; i < named.size(); i++) {
      Literal next = literals.get(i + 1);
      boolean isNamed = named.get(i);
      int end;
      if (isNamed) {
        end = next.findFirstByte(key, at);
      } else {
        end = i == named.size() - 1 ? key.length - next.length() : next.find(key, at);
      }
      if (end < (isNamed ? at + 1 : at) || !next.isAt(key, end)) {
        return false;
      }
      if (isNamed && values != null) {
        values.add(DimensionValue.of(dimensions.get(values.size()), key, at, end));
      }
      at = end + next.length();
    }
    return at == key.length;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyPattern pattern && text.equals(pattern.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** The pattern as it was written. */
  @Override
  public String toString() {
    return text;
  }
}
