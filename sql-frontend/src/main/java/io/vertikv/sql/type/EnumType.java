package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlState;

/**
 * An enum type at one version of the catalog.
 *
 * @param sqlName the name, in quotes if it needs them
 * @param qualifiedName the same with its schema
 */
public record EnumType(long oid, String name, String sqlName, String qualifiedName, EnumLabels labels)
    implements
      UserType {
  /** @throws SqlError if the type has no such label, or the label may not be used yet */
  public EnumValue read(String label) {
    EnumValue value = labels.named(label);
    if (value == null)
      throw SqlState.INVALID_TEXT_REPRESENTATION
          .error("invalid input value for enum " + sqlName + ": \"" + label + "\"");
    return usable(value);
  }

  /** @throws SqlError if this transaction has added the value */
  public EnumValue usable(EnumValue value) {
    if (labels.isCommitted(value)) return value;
    throw SqlState.UNSAFE_NEW_ENUM_VALUE_USAGE
        .error("unsafe use of new value \"" + value.label() + "\" of enum type " + sqlName)
        .with('H', "New enum values must be committed before they can be used.");
  }

  /** The value that a row has stored. A row may be newer than the catalog of the transaction that reads it. */
  public EnumValue ranked(String rank) {
    EnumValue value = labels.ranked(rank);
    if (value != null) return value;
    throw SqlState.SERIALIZATION_FAILURE.error("a value was added to the type " + sqlName + " during this transaction");
  }
}
