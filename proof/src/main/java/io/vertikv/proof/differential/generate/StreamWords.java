package io.vertikv.proof.differential.generate;

import java.util.List;

/** Draws the words of stream commands. Ids are spelled out and mostly rise, so that all servers make the same, and others name those that were made. */
final class StreamWords {
  private static final String LAST = "18446744073709551615";
  private static final List<String> ODD = List.of("0", "0-0", "0-1", "-", "$", ">", "x", "1-x", "-1", "1-2-3",
      LAST + "0", LAST + "-" + LAST, "1-" + LAST);

  private final WordGenerator draw;
  private int top = 1;

  StreamWords(WordGenerator draw) { this.draw = draw; }

  String newId() {
    if (draw.chance(0.03)) return draw.oneOf(ODD);
    if (draw.chance(0.7)) top++;
    return top + draw.oneOf("", "", "-*", "-*", "-0", "-1");
  }

  String id() {
    if (draw.chance(0.03)) return draw.oneOf(ODD);
    return (draw.chance(0.5) ? draw.number(top + 2) : Math.max(0, top + 1 - draw.number(6)))
        + draw.oneOf("", "", "-0", "-0", "-1");
  }

  String border(String open) { return draw.chance(0.5) ? open : draw.oneOf("", "", "(") + id(); }

  String threshold() { return draw.chance(0.5) ? id() : "" + draw.number(12); }

  /** None, or much more than servers are apart. */
  String idleMillis() {
    return draw.oneOf("0", "0", "0", "0", "1000000", "5000000", "-1", "x");
  }
}
