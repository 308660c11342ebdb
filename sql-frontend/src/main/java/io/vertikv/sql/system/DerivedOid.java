package io.vertikv.sql.system;

/** The OIDs of what the catalog does not store. Each kind has a range of its own, above the stored OIDs and below 2^31. */
enum DerivedOid {
  // The range of arrays begins at UserType.ARRAY_OFFSET.
  ROW_TYPE(3), ARRAY_TYPE(4), RULE(5), DEFAULT(6), ROLE(7);

  private static final int RANGE_BITS = 28;

  private final long first;

  DerivedOid(long range) { first = range << RANGE_BITS; }

  long of(long source) { return first + Math.floorMod(source, 1L << RANGE_BITS); }

  /** 0 if the OID is of another kind. */
  long source(long oid) { return of(oid) == oid ? oid - first : 0; }
}
