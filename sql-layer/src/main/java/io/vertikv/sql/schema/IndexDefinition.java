package io.vertikv.sql.schema;

import io.vertikv.sql.store.IndexLayout;

/** An index. That of a primary key or a unique constraint has the constraint's name. */
public record IndexDefinition(long oid, String name, IndexLayout layout) {
  public boolean isUnique() { return layout.kind() != IndexLayout.Kind.PLAIN; }

  public boolean isPrimary() { return layout.kind() == IndexLayout.Kind.ROWS || layout.kind() == IndexLayout.Kind.PRIMARY; }
}
