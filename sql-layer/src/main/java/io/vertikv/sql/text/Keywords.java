package io.vertikv.sql.text;

import java.util.Set;

/** The words that PostgreSQL does not take as names. */
public final class Keywords {
  static final Set<String> RESERVED = words("""
      all analyse analyze and any array as asc asymmetric both case cast check collate column constraint create
      current_catalog current_date current_role current_time current_timestamp current_user default deferrable desc
      distinct do else end except false fetch for foreign from grant group having in initially intersect into lateral
      leading limit localtime localtimestamp not null offset on only or order placing primary references returning select
      session_user some symmetric table then to trailing true union unique user using variadic when where window with""");
  /** They may name a function. */
  static final Set<String> OF_FUNCTIONS = words("""
      authorization binary collation concurrently cross current_schema freeze full ilike inner is isnull join left like
      natural notnull outer overlaps right similar tablesample verbose""");
  /** After an item of a select list they are no label. */
  static final Set<String> CLAUSES = words("""
      from into where group having window order limit offset fetch for union intersect except on returning with""");

  private Keywords() {}

  private static Set<String> words(String text) { return Set.of(text.split("\\s+")); }

  public static boolean isPlainName(SqlToken token) { return token.isName() && !token.isOneOf(RESERVED) && !token.isOneOf(OF_FUNCTIONS); }
}
