package io.vertikv.redis.index;

import java.util.Set;

/**
 * One field of an index's schema.
 *
 * @param identifier the field of a hash, or a JSON path
 * @param name       what queries call it
 * @param weight     of a text field
 * @param separator  of a tag field; 0: values are not divided
 * @param vector     null unless it is a vector field
 */
public record IndexField(String identifier, String name, Type type, Set<Flag> flags, double weight, char separator,
    VectorOptions vector) {
  public enum Type {
    TEXT, TAG, NUMERIC, GEO, VECTOR
  }

  /** In the order of FT.INFO. */
  public enum Flag {
    CASESENSITIVE, SORTABLE, UNF, NOSTEM, NOINDEX, WITHSUFFIXTRIE, INDEXEMPTY, INDEXMISSING
  }

  public boolean is(Flag flag) { return flags.contains(flag); }
}
