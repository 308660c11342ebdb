package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.PgType;
import org.h2.api.TableEngine;
import org.h2.command.ddl.CreateTableData;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.value.TypeInfo;
import org.h2.value.Value;

/** H2 makes this class by its name, and asks it for every table. */
public final class StoredTableEngine implements TableEngine {
  @Override
  public Table createTable(CreateTableData data) {
    boolean isOwnCatalog = data.id == 0;
    if (isOwnCatalog) return data.schema.getDatabase().getStore().createTable(data);
    if (data.temporary) throw SqlError.unsupported("a temporary table");
    for (Column column : data.columns) {
      TypeInfo type = column.getType();
      // H2 would keep whole seconds.
      if (type.getValueType() == Value.TIME && type.getDeclaredScale() < 0)
        column.setType(TypeInfo.getTypeInfo(Value.TIME, -1, StoredFields.MICRO_DIGITS, null));
      if (type.getValueType() == Value.DECFLOAT && type.getDeclaredPrecision() < 0)
        column.setType(TypeInfo.getTypeInfo(Value.DECFLOAT, PgType.NUMERIC_DIGITS, -1, null));
      StoredFields.requireStorable(column);
    }
    return new StoredTable(data, StatementScope.current().change.layoutOf(data));
  }
}
