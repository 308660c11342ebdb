package io.vertikv.proof.ci;

import java.util.Comparator;

/** The smallest thing that a run can select. Its text is a word of a selection, such as {@code ChaosTest} or {@code seeds:3}. */
record CiCheck(Kind kind, String name) implements Comparable<CiCheck> {
  /** The test command of the README. */
  static final CiCheck QUICK_TIER = new CiCheck(Kind.TIER, "quick");
  private static final Comparator<CiCheck> ORDER = Comparator.comparing(CiCheck::kind).thenComparing(CiCheck::name);

  enum Kind {
    TIER("tier:"),
    /** The quick tests of one class. */
    QUICK("quick:"),
    /** The formatter and Error Prone, on a module or on one file. */
    LINT("lint:"),
    /** A share of the simulator's fixed seeds. */
    SEEDS("seeds:"),
    MUTATION("mutation:"),
    /** The tests of one class that are tagged "long". */
    LONG("long:"),
    /** The slow tests of one class. Last, because every word has this prefix. */
    SLOW("");

    private final String prefix;

    Kind(String prefix) { this.prefix = prefix; }

    CiCheck of(String name) { return new CiCheck(this, name); }
  }

  static CiCheck parse(String word) {
    for (Kind kind : Kind.values())
      if (word.startsWith(kind.prefix)) return kind.of(word.substring(kind.prefix.length()));
    throw new AssertionError(word);
  }

  boolean is(Kind wanted) { return kind == wanted; }

  @Override
  public int compareTo(CiCheck other) { return ORDER.compare(this, other); }

  @Override
  public String toString() { return kind.prefix + name; }
}
