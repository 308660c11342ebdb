package io.vertikv.sql.execution;

import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.table.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** FOR UPDATE and its weaker forms. Locks each row when it is asked for, and gives the row's newest version if that still matches. */
final class LockedRows implements Supplier<Object[]> {
  private final StatementRun run;
  private final RowSource.Locked locked;
  private Supplier<Object[]> input;

  LockedRows(StatementRun run, RowSource.Locked locked, int wanted) {
    this.run = run;
    this.locked = locked;
    input = run.open(locked.input(), wanted);
  }

  /** Reads the remaining rows into memory without locking them, so that they do not show the transaction's later writes. */
  void readInput() {
    List<Object[]> rest = new ArrayList<>();
    HeldMemory memory = new HeldMemory(run.scope);
    for (Object[] row = input.get(); row != null; row = input.get()) rest.add(memory.hold(row));
    input = run.each(rest.iterator());
  }

  @Override
  public Object[] get() {
    for (Object[] row = input.get(); row != null; row = input.get())
      if (lock(row) instanceof Object[] newest) return newest;
    input = () -> null;
    return null;
  }

  /** Returns null if the row is left out. */
  private Object[] lock(Object[] row) {
    List<StoredRow> newest = new ArrayList<>();
    boolean hasChanged = false;
    int at = row.length - locked.tables().size();
    for (RowSource.Stored table : locked.tables()) {
      StoredRow seen = (StoredRow) row[at++];
      StoredRow now = seen == null ? null : run.rowsOf(table).lock(seen, table.intended());
      if (seen != null && now == null) return null;
      hasChanged |= seen != null && !now.isVersion(seen);
      newest.add(now);
    }
    return hasChanged ? Recheck.of(run, locked.input(), row, locked.tables(), newest) : row;
  }
}
