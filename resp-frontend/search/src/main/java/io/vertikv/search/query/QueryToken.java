package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * A token of a query.
 *
 * @param text        as written, without quotes, stars and the sign before a name
 * @param isParameter the text names a parameter that holds the value
 */
record QueryToken(Kind kind, int offset, Bytes text, boolean isParameter) {
  /**
   * Redis decides by the next token whether an operator's operand goes on: it does if the token binds more strongly than the operator.
   * Each kind has that strength for dialect 1, and for the later ones.
   */
  enum Kind {
    END(0, 0),
    /** Ends an operand, or is an error. */
    SIGN(0, 0),
    TILDE(1, 5),
    QUOTE(2, 0),
    MINUS(3, 5),
    NUMBER(4, 9),
    WORD(5, 4),
    QUOTED(5, 4),
    PREFIX(6, 9),
    SUFFIX(6, 9),
    INFIX(6, 9),
    WILDCARD(6, 9),
    PERCENT(6, 9),
    PARAMETER(0, 9),
    OPEN(7, 4),
    FIELD(8, 3),
    /** An operator only: two operands in a row. */
    AND(9, 6),
    OR(10, 2),
    ARROW(11, 7),
    /** An operator only: a field before its text. */
    IN_FIELD(8, 8),
    COMPARISON(0, 0);

    private final int first;
    private final int later;

    Kind(int first, int later) {
      this.first = first;
      this.later = later;
    }

    int strength(int dialect) { return dialect == 1 ? first : later; }
  }

  boolean is(Kind wanted) { return kind == wanted; }

  boolean isSign(char sign) { return kind == Kind.SIGN && text.array()[0] == sign; }

  boolean isWord(String word) { return kind == Kind.WORD && string().equalsIgnoreCase(word); }

  String string() { return new String(text.array(), StandardCharsets.UTF_8); }

  CommandError error(String what) {
    return new CommandError(what + " at offset " + offset + " near " + Letters.shown(text.array()));
  }
}
