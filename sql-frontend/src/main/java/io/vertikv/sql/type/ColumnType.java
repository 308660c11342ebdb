package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.List;
import java.util.Objects;

/**
 * The type of a column or an expression.
 *
 * @param array values are lists of values of the element type; arrays have one dimension, and count from 1
 * @param modifier the length or precision as PostgreSQL's atttypmod has it; -1: none
 * @param fields of a record, if they are known; else empty
 * @param user the type of a user; null for a built-in type
 */
public record ColumnType(PgType element, boolean array, int modifier, List<ResultColumn> fields, UserType user) {
  /** PostgreSQL adds the size of a length word to the modifiers of strings and numerics. */
  public static final int MODIFIER_OFFSET = 4;
  private static final int FIELDS_MAX = 16_384;
  /** A column of format 1 of the catalog, which was declared as json or as jsonb. It is json that becomes jsonb where that is needed. */
  public static final ColumnType EITHER_JSON = new ColumnType(PgType.JSON, false, -2, List.of(), null);

  public ColumnType(PgType element, boolean array) { this(element, array, -1, List.of(), null); }

  public static ColumnType of(UserType user) { return new ColumnType(PgType.ENUM, false, -1, List.of(), user); }

  public static ColumnType recordOf(List<ResultColumn> fields) {
    requireFew(fields, 0);
    return new ColumnType(PgType.RECORD, false, -1, fields, null);
  }

  /** Returns the count so far. A few rows of rows can have a vast number of fields. */
  private static int requireFew(List<ResultColumn> fields, int before) {
    int count = before + fields.size();
    if (count > FIELDS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a row may have " + FIELDS_MAX + " fields, with those of its rows");
    for (ResultColumn field : fields) count = requireFew(field.type().fields, count);
    return count;
  }

  /** Null if the client leaves the type to the server. The type of a user is yet to be resolved. */
  public static ColumnType ofOid(int oid) {
    if (oid == 0 || oid == PgType.UNKNOWN.oid()) return null;
    if (UserType.isTypeOid((long) oid - UserType.ARRAY_OFFSET))
      return of(new UserType.Numbered(oid - UserType.ARRAY_OFFSET)).asArray();
    if (UserType.isTypeOid(oid)) return of(new UserType.Numbered(oid));
    for (PgType type : PgType.values())
      if (type.oid() == oid || type.arrayOid() == oid) return new ColumnType(type, type.arrayOid() == oid);
    throw SqlError.unsupported("the type with OID " + Integer.toUnsignedString(oid));
  }

  public boolean is(PgType type) { return !array && element == type; }

  /** Apart from the modifier and the fields. */
  public boolean isSameAs(ColumnType other) {
    if (element != other.element || array != other.array) return false;
    return user instanceof EnumType && other.user instanceof EnumType
        ? user.oid() == other.user.oid()
        : Objects.equals(user, other.user);
  }

  /** An enum type stays the same type when its name or its labels change. */
  @Override
  public boolean equals(Object other) {
    return other instanceof ColumnType that && isSameAs(that) && modifier == that.modifier
        && fields.equals(that.fields);
  }

  @Override
  public int hashCode() { return 31 * oid() + modifier; }

  /** Of an enum type or its array, once it is resolved. */
  public EnumType enumType() { return (EnumType) user; }

  public ColumnType withUser(UserType other) { return new ColumnType(element, array, modifier, fields, other); }

  public ColumnType withModifier(int other) {
    return other == modifier ? this : new ColumnType(element, array, other, fields, user);
  }

  public ColumnType plain() { return withModifier(-1); }

  public ColumnType asArray() {
    if (array) throw SqlError.unsupported("an array of several dimensions");
    return new ColumnType(element, true, modifier, fields, user);
  }

  /** Of the items of an array, or of one of the catalog's vectors; null for another type. */
  public ColumnType item() {
    if (array) return new ColumnType(element, false, modifier, fields, user);
    return element == PgType.INT2VECTOR
        ? PgType.INT2.single()
        : element == PgType.OIDVECTOR ? PgType.OID.single() : null;
  }

  /** The subscript of the first item. */
  public int lowerBound() { return array ? 1 : 0; }

  public int oid() {
    if (user != null) return (int) user.oid() + (array ? UserType.ARRAY_OFFSET : 0);
    return array ? element.arrayOid() : element.oid();
  }

  /** As pg_type names the element. */
  public String elementName() {
    return user == null ? element.catalogName() : user.name();
  }

  public int length() { return array ? -1 : element.length(); }

  public String sqlName() {
    String single = user == null ? element.sqlName() : user.sqlName();
    return array ? single + "[]" : single;
  }

  /** With the modifier, as {@code format_type} writes it. The type of a user has its schema. */
  public String declaration() {
    int size = modifier - MODIFIER_OFFSET;
    String name = user == null ? element.sqlName() : enumType().qualifiedName();
    String single = modifier < 0 ? element == PgType.BPCHAR ? "bpchar" : name : switch (element) {
      case NUMERIC -> name + "(" + (size >> Short.SIZE) + "," + (short) size + ")";
      case TIME, TIMESTAMP, TIMESTAMPTZ -> name.replaceFirst(" ", "(" + modifier + ") ");
      case INTERVAL -> name + "(" + (short) modifier + ")";
      default -> name + "(" + size + ")";
    };
    return array ? single + "[]" : single;
  }
}
