package io.vertikv.sql.h2;

import io.vertikv.sql.type.ResultColumn;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.result.ResultInterface;
import org.h2.value.Value;
import org.h2.value.ValueCollectionBase;

/** The rows of a statement, or how many it has changed. */
public final class H2Result {
  private final StatementScope scope;
  private final SessionLocal session;
  private final List<ResultColumn> columns;
  private final Runnable onEnd;
  private final long changed;
  private ResultInterface rows;

  H2Result(StatementScope scope, SessionLocal session, List<ResultColumn> columns, ResultInterface rows,
      Runnable onEnd) {
    this.scope = scope;
    this.session = session;
    this.columns = columns;
    this.rows = rows;
    this.onEnd = onEnd;
    changed = 0;
  }

  H2Result(long changed) {
    scope = null;
    session = null;
    columns = null;
    onEnd = null;
    this.changed = changed;
  }

  /** Null if the statement returns no rows. */
  public List<ResultColumn> columns() { return columns; }

  public long changed() { return changed; }

  /** Whether further rows may need further reads. */
  public boolean isLazy() { return rows != null && rows.isLazy(); }

  /** Null after the last. */
  public Object[] next() {
    if (rows == null) return null;
    return scope.call(() -> {
      scope.nextRow();
      if (!rows.next()) {
        rows = null;
        onEnd.run();
        return null;
      }
      Object[] row = new Object[columns.size()];
      for (int i = 0; i < row.length; i++) {
        Value value = rows.currentRow()[i];
        if (value instanceof ValueCollectionBase) scope.allow(H2Values.length(value));
        row[i] = H2Values.toJava(value, columns.get(i).type(), session);
      }
      return row;
    });
  }
}
