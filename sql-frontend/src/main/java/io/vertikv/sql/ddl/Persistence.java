package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.text.TokenReader;

/** What CREATE says before the kind of a relation. A relation of any persistence but UNLOGGED may be put into the temporary schema. */
enum Persistence {
  DEFAULT, UNLOGGED, TEMPORARY;

  static Persistence read(CatalogChange change, TokenReader in) {
    if (in.skip("unlogged")) return UNLOGGED;
    boolean global = in.skip("global");
    boolean qualified = global || in.skip("local");
    if (!in.skip("temp") && !in.skip("temporary")) {
      if (qualified) throw in.unexpected();
      return DEFAULT;
    }
    if (!in.has("table") && !in.has("view") && !in.has("sequence") && !in.has("recursive")) throw in.unexpected();
    if (global) change.notice(SqlState.WARNING, "GLOBAL is deprecated in temporary table creation");
    return TEMPORARY;
  }
}
