package io.vertikv.placement.rule;

import java.util.List;

/** What a store's label must be for a replica to live there. */
public record LabelConstraint(String label, Test test, List<String> values) {
  public static final int VALUES_MAX = 32;

  /** The number is what is stored. */
  public enum Test {
    IN(1), NOT_IN(2), EXISTS(3), ABSENT(4);

    private final int code;

    Test(int code) { this.code = code; }

    int code() { return code; }
  }

  public LabelConstraint {
    values = List.copyOf(values);
    StoreLabels.requireWord("label", label);
    for (String value : values) StoreLabels.requireWord("value of label " + label, value);
    boolean compares = test == Test.IN || test == Test.NOT_IN;
    if (values.size() > VALUES_MAX || values.isEmpty() == compares) {
      throw new IllegalArgumentException(test + " on label " + label + " with " + values.size() + " values");
    }
  }

  public static LabelConstraint in(String label, String... values) {
    return new LabelConstraint(label, Test.IN, List.of(values));
  }

  /**
   * Reads {@code zone=a}, {@code zone=a,b}, {@code zone!=a}, {@code ssd} or {@code !ssd}.
   *
   * @throws IllegalArgumentException if it is none of them
   */
  public static LabelConstraint parse(String text) {
    int at = text.indexOf('=');
    if (at < 0)
      return text.startsWith("!")
          ? new LabelConstraint(text.substring(1), Test.ABSENT, List.of())
          : new LabelConstraint(text, Test.EXISTS, List.of());
    boolean not = text.startsWith("!=", at - 1);
    return new LabelConstraint(text.substring(0, not ? at - 1 : at), not ? Test.NOT_IN : Test.IN,
        List.of(text.substring(at + 1).split(",", -1)));
  }

  /** As {@link #parse} reads it. */
  public String text() {
    return switch (test) {
      case IN -> label + "=" + String.join(",", values);
      case NOT_IN -> label + "!=" + String.join(",", values);
      case EXISTS -> label;
      case ABSENT -> "!" + label;
    };
  }

  public boolean allows(StoreLabels store) {
    String value = store.get(label);
    return switch (test) {
      case IN -> values.contains(value);
      case NOT_IN -> !values.contains(value);
      case EXISTS -> !value.isEmpty();
      case ABSENT -> value.isEmpty();
    };
  }
}
