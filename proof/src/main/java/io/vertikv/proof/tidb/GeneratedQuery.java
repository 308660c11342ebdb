package io.vertikv.proof.tidb;

import java.util.List;

/**
 * @param form for the report
 * @param executor a part of the name of what TiDB should push down for it
 * @param uses what it computes
 */
record GeneratedQuery(String form, String sql, String executor, List<GeneratedExpression> uses) {
  boolean isOrdered() { return sql.contains(" ORDER BY "); }
}
