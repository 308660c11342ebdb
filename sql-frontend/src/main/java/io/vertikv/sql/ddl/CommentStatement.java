package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import java.util.List;
import java.util.Locale;

/** COMMENT ON. */
final class CommentStatement {
  private CommentStatement() {}

  static void run(CatalogChange change, TokenReader in) {
    in.expect("on");
    // Dumps of older versions repeat its usual comment.
    if (in.skip("extension", Extensions.ALWAYS_THERE)) {
      text(in);
      return;
    }
    String kind = in.name();
    if (kind.equals("column")) {
      List<String> name = in.nameParts();
      if (name.size() == 1) throw SqlState.SYNTAX_ERROR.error("column name must be qualified");
      Relation relation = change.scope().existingRelation(name.subList(0, name.size() - 1));
      if (relation instanceof SystemTable) throw ObjectNames.ofTheSystem();
      set(change, relation.oid(), CatalogChange.column(relation, name.getLast()).number(), text(in));
      return;
    }
    long oid = switch (kind) {
      case "table", "view", "sequence", "index" -> ObjectNames.find(change, kind, in.nameParts(), false);
      case "type" -> TypeStatements.find(change, in).oid();
      case "schema" -> change.schema(in.name()).oid();
      case "extension" -> Extensions.find(change, in.name(), false).oid();
      case "constraint" -> constraint(change, in);
      default -> throw SqlError.unsupported("COMMENT ON " + kind.toUpperCase(Locale.ROOT));
    };
    set(change, oid, oid, text(in));
  }

  /** H2 does not name the table. */
  private static long constraint(CatalogChange change, TokenReader in) {
    List<String> name = in.nameParts();
    TableDefinition table = in.skip("on")
        ? ObjectNames.table(change, in.nameParts())
        : ObjectNames.withConstraint(change.catalog(), ObjectNames.schemaFor(change, name), name.getLast());
    if (table == null) throw in.unexpected();
    return CatalogChange.constraint(table, name.getLast()).oid();
  }

  private static String text(TokenReader in) {
    in.expect("is");
    return in.skip("null") ? null : in.next(SqlToken::isString).text();
  }

  private static void set(CatalogChange change, long oid, long subject, String text) {
    change.requireOwner(oid);
    change.alterTraits(oid, traits -> traits.withComment(subject, text));
  }
}
