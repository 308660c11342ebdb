package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlEngine;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.ObjectTraits;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.CatalogEntry;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.text.H2Syntax;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads format 1 of the catalog, whose entries are statements as H2 prints them. None is run. OIDs follow the order of the entries, so
 * all processes agree on them. Expressions and queries keep H2's text.
 */
final class FirstFormatReader {
  private static final Logger LOG = LoggerFactory.getLogger(FirstFormatReader.class);
  /** The precision with which a column of the type time was written if it had none. */
  private static final int TIME_DIGITS = 6;
  private static final Set<String> AFTER_TYPE = Set.of("invisible", "generated", "default", "on", "selectivity",
      "comment", "not");

  private final StoredCatalog stored;
  private final Map<CatalogEntry.Place, CatalogObject> objects = new TreeMap<>();
  private final Map<Long, ObjectTraits> traits = new HashMap<>();
  /** H2 lets a table, a sequence and an index have one name. */
  private final Set<List<String>> taken = new HashSet<>();
  private final Map<List<String>, Long> indexOids = new HashMap<>();
  /** Of the entry that is being read. */
  private long oid = SqlCatalog.FIRST_OID;

  FirstFormatReader(StoredCatalog stored) {
    this.stored = stored;
    for (CatalogObject given : SqlCatalog.EMPTY.all(CatalogObject.class)) objects.put(CatalogCodec.place(given), given);
    for (CatalogEntry entry : stored.entries())
      if (entry.layout() != null || entry.place().kind() == CatalogEntry.Kind.VIEW)
        taken.add(List.of(entry.place().schema(), entry.place().name()));
    for (CatalogEntry entry : stored.entries()) {
      String[] parts = ((String) entry.definition()).split(" AS\n",
          entry.place().kind() == CatalogEntry.Kind.VIEW ? 2 : 1);
      TokenReader in = new TokenReader(SqlLexer.tokens(parts[0]));
      CatalogObject object = switch (entry.place().kind()) {
        case SCHEMA -> new SchemaDefinition(oid, entry.place().schema());
        case SEQUENCE -> sequence(entry, in);
        case TABLE -> table(entry, in);
        case INDEX -> index(entry, in);
        case UNIQUE_CONSTRAINT, CONSTRAINT -> constraint(entry, in);
        case VIEW -> view(entry, in, parts[1]);
        case EXTENSION, DATABASE, TYPE -> throw in.unexpected();
      };
      objects.put(object instanceof TableDefinition ? CatalogCodec.place(object) : entry.place(), object);
      oid++;
    }
  }

  SqlCatalog catalog(SqlContext context, SqlEngine engine) {
    Map<CatalogObject, ObjectTraits> all = new HashMap<>();
    for (CatalogObject object : objects.values()) all.put(object, traits.getOrDefault(object.oid(), ObjectTraits.NONE));
    StatementScope scope = new StatementScope(context, engine, SqlCatalog.of(all, stored), null,
        context.clock().instant());
    Set<Long> done = new HashSet<>();
    for (ViewDefinition view : scope.catalog().all(ViewDefinition.class)) analyse(scope, view, done);
    return scope.catalog();
  }

  /** A view that cannot be analysed fails when it is used, and depends on all columns of the relations that it names. */
  private static void analyse(StatementScope scope, ViewDefinition view, Set<Long> done) {
    if (!done.add(view.oid())) return;
    List<ViewDefinition.Use> named = new ArrayList<>();
    ViewDefinition analysed;
    try {
      List<SqlToken> query = H2Syntax.unambiguous(SqlLexer.tokens(view.query()));
      Tokens.visit(query, (list, at) -> {
        Relation used = Tokens.has(list, at + 1, ".")
            ? scope.catalog().relation(list.get(at).text(), Tokens.at(list, at + 2).text())
            : null;
        if (used == null) return;
        if (used instanceof ViewDefinition inner) analyse(scope, inner, done);
        Map<Integer, String> columns = used.columns().stream()
            .collect(Collectors.toMap(ColumnDefinition::number, ColumnDefinition::name));
        named.add(new ViewDefinition.Use(List.of(used.schema(), used.name()), used.oid(), columns, columns.keySet()));
      });
      analysed = ViewStatements.define(scope, view.oid(), view.schema(), view.name(),
          StoredExpressions.columnNames(view), query, true);
    } catch (SqlError failure) {
      scope.check();
      LOG.warn("the view {}.{} cannot be used, and must be dropped and created again: {}", view.schema(), view.name(),
          failure.getMessage());
      analysed = new ViewDefinition(view.oid(), view.schema(), view.name(), view.columns(), view.query(),
          named.stream().distinct().toList());
    }
    scope.use(scope.catalog().with(analysed, scope.catalog().traits(view.oid())));
  }

  private static List<String> nameAfter(String word, TokenReader in) {
    in.until(word);
    in.expect(word);
    return in.nameParts();
  }

  private static CatalogEntry.Place place(CatalogEntry.Kind kind, List<String> name) {
    return new CatalogEntry.Place(kind, name.getFirst(), name.getLast());
  }

  private TableDefinition tableAfter(String word, TokenReader in) {
    return (TableDefinition) objects.get(place(CatalogEntry.Kind.TABLE, nameAfter(word, in)));
  }

  private String freeName(CatalogEntry entry) {
    String name = entry.place().name();
    for (int number = 1; !taken.add(List.of(entry.place().schema(), name)); number++)
      name = entry.place().name() + number;
    return name;
  }

  private void comment(TokenReader in, long holder, long subject) {
    if (in.skip("comment"))
      traits.put(holder, traits.getOrDefault(holder, ObjectTraits.NONE).withComment(subject, in.next().text()));
  }

  private SequenceDefinition sequence(CatalogEntry entry, TokenReader in) {
    nameAfter("sequence", in);
    // H2 also counts in numeric and floating types. These become bigint.
    if (!in.has("as", "smallint") && !in.has("as", "integer")) in.until("start");
    return new SequenceOptions(new TokenReader(in.until("belongs_to_table"))).asStored(oid, entry.place().schema(),
        freeName(entry), entry.id());
  }

  private TableDefinition table(CatalogEntry entry, TokenReader in) {
    if (!in.skip("create", "memory") && !in.skip("create", "cached"))
      throw SqlError.unsupported("the stored definition of " + entry.place().name());
    nameAfter("table", in);
    comment(in, oid, oid);
    List<List<SqlToken>> texts = Tokens.split(in.next(SqlToken::isGroup).inner(), ",");
    List<ColumnDefinition> columns = new ArrayList<>();
    for (int field : entry.layout().fields()) columns.add(column(field, texts.get(columns.size())));
    return new TableDefinition(oid, entry.place().schema(), entry.place().name(), List.copyOf(columns), List.of(),
        List.of(), entry.layout());
  }

  /** The clauses have a fixed order. They are taken from the end, so that the expression need not be parsed. */
  private ColumnDefinition column(int number, List<SqlToken> tokens) {
    int end = tokens.size();
    boolean notNull = Tokens.has(tokens, end - 2, "not", "null") && !Tokens.has(tokens, end - 3, "is");
    if (notNull) end -= 2;
    int comment = Tokens.find(tokens, 1, "comment");
    comment(new TokenReader(tokens.subList(comment, tokens.size())), oid, number);
    int onNull = Tokens.find(tokens, 1, "default", "on", "null");
    end = Math.min(Math.min(end, onNull), Math.min(comment, Tokens.find(tokens, 1, "selectivity")));
    int onUpdate = Math.min(end, Tokens.find(tokens, 1, "on", "update"));
    TokenReader in = new TokenReader(tokens.subList(0, onUpdate));
    ColumnDefinition column = ColumnDefinition.of(number, in.name(), type(in)).withNotNull(notNull)
        .withOptions(new ColumnDefinition.H2Options(
            onUpdate == end ? null : Tokens.sql(H2Syntax.unambiguous(tokens.subList(onUpdate + 2, end))),
            onNull < tokens.size(), in.skip("invisible")));
    if (in.atEnd()) return column;
    if (in.skip("default")) return column.withExpression(Tokens.sql(H2Syntax.unambiguous(in.rest())));
    in.expect("generated");
    ColumnDefinition.Generation generation = ColumnClause.identityKind(in);
    in.expect("as");
    if (!in.skip("identity"))
      return column.withGeneration(ColumnDefinition.Generation.STORED, 0)
          .withExpression(Tokens.sql(H2Syntax.unambiguous(in.rest())));
    CatalogObject sequence = objects.compute(
        place(CatalogEntry.Kind.SEQUENCE, nameAfter("sequence", new TokenReader(tokens))),
        (_, free) -> ((SequenceDefinition) free).ownedBy(oid, number));
    return column.withGeneration(generation, sequence.oid());
  }

  private static ColumnType type(TokenReader in) {
    List<SqlToken> type = new ArrayList<>();
    while (!in.atEnd() && !in.peek().isOneOf(AFTER_TYPE)) type.add(in.next());
    List<SqlToken> sizes = type.getLast().inner();
    long size = sizes.isEmpty() ? -1 : Long.parseLong(sizes.getFirst().text());
    // H2 allows greater sizes than PostgreSQL.
    return switch (type.getFirst().text()) {
      case "json" -> ColumnType.EITHER_JSON;
      case "binary" -> PgType.BYTEA.single();
      case "decfloat" -> PgType.NUMERIC.single();
      case "numeric",
          "decimal" ->
        PgType.NUMERIC.single()
            .withModifier(((size < 0 ? Short.MAX_VALUE : (int) Math.min(size, Short.MAX_VALUE)) << Short.SIZE)
                + (sizes.size() > 1 ? Math.min(Integer.parseInt(sizes.getLast().text()), Short.MAX_VALUE) : 0)
                + ColumnType.MODIFIER_OFFSET);
      case "character" -> !Tokens.has(type, 1, "varying")
          ? PgType.BPCHAR.single().withModifier((int) Math.max(size, 1) + ColumnType.MODIFIER_OFFSET)
          : size < 0 || size > StatementScope.VALUE_LENGTH_MAX
              ? PgType.TEXT.single()
              : PgType.VARCHAR.single().withModifier((int) size + ColumnType.MODIFIER_OFFSET);
      case "time" -> PgType.TIME.single().withModifier(size == TIME_DIGITS ? -1 : (int) size);
      default -> TypeNames.read(new TokenReader(type));
    };
  }

  private TableDefinition index(CatalogEntry entry, TokenReader in) {
    TableDefinition table = tableAfter("on", in);
    comment(in, table.oid(), oid);
    indexOids.put(List.of(table.schema(), entry.place().name()), oid);
    return table.with(new IndexDefinition(oid, freeName(entry), CatalogCodec.layout(table.layout(), entry.id())))
        .withLayout(table.layout());
  }

  private TableDefinition constraint(CatalogEntry entry, TokenReader in) {
    TableDefinition table = tableAfter("table", in);
    String name = entry.place().name();
    nameAfter("constraint", in);
    comment(in, table.oid(), oid);
    if (in.skip("check"))
      return table
          .with(new TableConstraint.Check(oid, name, Tokens.sql(H2Syntax.unambiguous(in.next().inner())), true));
    boolean primary = in.has("primary");
    while (!in.peek().isGroup()) in.next();
    List<Integer> columns = columns(table, in);
    IndexDefinition own = in.skip("index") ? table.index(indexOids.get(in.nameParts())) : null;
    if (entry.place().kind() == CatalogEntry.Kind.UNIQUE_CONSTRAINT) {
      IndexDefinition index = own != null ? own : primary ? table.primaryKey() : uniqueIndex(table, columns);
      if ((own != null || primary) && taken.add(List.of(table.schema(), name))) table = table.with(index.named(name));
      table = table.with(new TableConstraint.Key(oid, name, index.oid()));
      // Those that share the primary key's index go behind it.
      for (TableConstraint.Key key : table.constraints(TableConstraint.Key.class))
        if (primary && key.index() == index.oid() && key.oid() != oid) table = table.without(key.oid()).with(key);
      return table;
    }
    if (own != null && !own.isUnique())
      table = table.with(new IndexDefinition(own.oid(), own.name(), own.layout(), true));
    TableDefinition parent = tableAfter("references", in);
    List<Integer> referenced = columns(parent, in);
    ForeignKeyClause.Actions actions = ForeignKeyClause.actions(in);
    return table.with(new TableConstraint.ForeignKey(oid, name, columns, parent.oid(), referenced,
        uniqueIndex(parent, referenced).oid(),
        actions.onDelete(), actions.onUpdate(), TableConstraint.Timing.NOT_DEFERRABLE, true));
  }

  /** That of a constraint, if there is one. */
  private static IndexDefinition uniqueIndex(TableDefinition table, List<Integer> columns) {
    return table.indexes().stream().filter(index -> index.isUnique() && index.isOn(columns))
        .max(Comparator.comparing(index -> table.keyOf(index) != null)).orElseThrow();
  }

  private static List<Integer> columns(TableDefinition table, TokenReader in) {
    return Tokens.split(in.next().inner(), ",").stream()
        .map(part -> CatalogChange.column(table, part.getFirst().text()).number()).toList();
  }

  private ViewDefinition view(CatalogEntry entry, TokenReader in, String query) {
    nameAfter("view", in);
    comment(in, oid, oid);
    List<ColumnDefinition> columns = new ArrayList<>();
    if (in.peek().isGroup())
      for (String name : in.names()) columns.add(ColumnDefinition.of(columns.size() + 1, name, PgType.TEXT.single()));
    return new ViewDefinition(oid, entry.place().schema(), entry.place().name(), columns, query, List.of());
  }
}
