package io.vertikv.sql.type;

import java.util.List;

/** A type that a user has created. Parsers have no catalog, so they give a reference, which analysis resolves to an {@link EnumType}. */
public sealed interface UserType permits EnumType, UserType.Written, UserType.Numbered {
  /** The name in a statement, with or without a schema. */
  record Written(List<String> parts) implements UserType {
    @Override
    public long oid() { return 0; }

    @Override
    public String name() { return parts.getLast(); }

    @Override
    public String sqlName() { return String.join(".", parts); }
  }

  /** The OID in a message or in the stored catalog. */
  record Numbered(long oid) implements UserType {
    @Override
    public String name() { return Long.toString(oid); }

    @Override
    public String sqlName() { return name(); }
  }

  /** The types of users have the OIDs from this one up to twice as much. */
  long FIRST_OID = 1 << 26;

  /** An array's OID is that of its element plus this number. */
  int ARRAY_OFFSET = 1 << 30;

  static boolean isTypeOid(long oid) { return oid >= FIRST_OID && oid < 2 * FIRST_OID; }

  long oid();

  /** Without the schema, as pg_type has it. */
  String name();

  /** For messages. */
  String sqlName();
}
