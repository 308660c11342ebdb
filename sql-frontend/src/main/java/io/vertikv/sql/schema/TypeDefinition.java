package io.vertikv.sql.schema;

import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.type.EnumLabels;
import io.vertikv.sql.type.EnumType;
import java.util.List;

/** An enum type. The types of its columns hold the same {@link EnumType}, and {@link SqlCatalog} keeps them up to date. */
public record TypeDefinition(String schema, EnumType type) implements CatalogObject {
  public static TypeDefinition of(long oid, String schema, String name, EnumLabels labels) {
    String quoted = Keywords.quotedIfNeeded(name);
    return new TypeDefinition(schema,
        new EnumType(oid, name, quoted, Keywords.quotedIfNeeded(schema) + "." + quoted, labels));
  }

  @Override
  public long oid() { return type.oid(); }

  @Override
  public String name() { return type.name(); }

  public EnumLabels labels() { return type.labels(); }

  public TypeDefinition named(String newSchema, String newName) { return of(oid(), newSchema, newName, labels()); }

  public TypeDefinition withLabels(EnumLabels other) { return of(oid(), schema, name(), other); }

  /** Those that have this type or its array. */
  public List<ColumnDefinition> columnsOf(Relation relation) {
    return relation.columns().stream()
        .filter(column -> column.type().user() != null && column.type().user().oid() == oid()).toList();
  }
}
