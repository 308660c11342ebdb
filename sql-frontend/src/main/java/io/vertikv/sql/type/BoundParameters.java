package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlState;
import java.util.List;

/** The parameters of one run of a statement. */
public interface BoundParameters {
  BoundParameters NONE = of(List.of(), List.of());

  Preparation preparation();

  /** Whether the client may take only some of the rows, as from a cursor. */
  default boolean fetchesInParts() {
    return false;
  }

  /** @param index from 0 @param type the declared one, or the one that was inferred */
  Object value(int index, ColumnType type);

  static BoundParameters of(List<ColumnType> types, List<Object> values) {
    return new BoundParameters() {
      @Override
      public Preparation preparation() { return new Preparation(types, true); }

      @Override
      public Object value(int index, ColumnType type) {
        if (index < values.size()) return values.get(index);
        throw SqlState.UNDEFINED_PARAMETER.error("there is no parameter $" + (index + 1));
      }
    };
  }
}
