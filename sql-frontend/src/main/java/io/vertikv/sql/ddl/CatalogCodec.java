package io.vertikv.sql.ddl;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.DatabaseDefinition;
import io.vertikv.sql.schema.ExtensionDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.ObjectGrants;
import io.vertikv.sql.schema.ObjectTraits;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.CatalogEntry;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumLabels;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.PgType;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Format 2 of the catalog, which docs/internals/formats.md describes. */
final class CatalogCodec {
  private CatalogCodec() {}

  static CatalogEntry.Place place(CatalogObject object) {
    return new CatalogEntry.Place(CatalogEntry.Kind.valueOf(object.kind().toUpperCase(Locale.ROOT)), object.schema(),
        object instanceof SchemaDefinition ? "" : object.name());
  }

  /** @param changed the OIDs of the objects that differ from those of the old catalog */
  static SqlCatalog write(SqlCatalog old, SqlCatalog catalog, Set<Long> changed) {
    if (old.stored().isReleasedFormat())
      return catalog.storedAs(
          StoredCatalog.of(catalog.withoutTemporary().all(CatalogObject.class).stream()
              .map(object -> entry(catalog, object)).toList()));
    return catalog.storedAs(old.stored().with(
        changed.stream().map(old::object).filter(Objects::nonNull).map(CatalogCodec::place).toList(),
        changed.stream().map(catalog::object).filter(Objects::nonNull).map(object -> entry(catalog, object)).toList()));
  }

  static SqlCatalog read(StoredCatalog stored) {
    Map<CatalogObject, ObjectTraits> objects = new HashMap<>();
    Map<Long, TypeDefinition> types = new HashMap<>();
    // Columns need their types, whose entries come last.
    for (CatalogEntry entry : List.copyOf(stored.entries()).reversed()) {
      Map.Entry<CatalogObject, ObjectTraits> read = read(entry, types::get);
      objects.put(read.getKey(), read.getValue());
      if (read.getKey() instanceof TypeDefinition type) types.put(type.oid(), type);
    }
    return SqlCatalog.of(objects, stored);
  }

  private static CatalogEntry entry(SqlCatalog catalog, CatalogObject object) {
    ObjectTraits traits = catalog.traits(object.oid());
    Out out = new Out().add(object.oid(), traits.owner());
    write(out, traits.grants());
    out.map(traits.defaults(), grants -> write(out, grants)).map(traits.comments(), out::add)
        .add(traits.skipsForeignKeys());
    switch (object) {
      case DatabaseDefinition _, SchemaDefinition _ -> {}
      case ExtensionDefinition extension -> out.add(extension.version());
      case TypeDefinition type -> out.list(type.labels().values(),
          value -> out.add(value.oid(), value.label(), value.rank(), Float.floatToIntBits(value.sortOrder())));
      case SequenceDefinition(_, _, PgType type, StoredCounters.Counter counter, long table, int column) ->
        out.add(type.oid(), counter.start(), counter.step(), counter.min(), counter.max(), counter.cycles(),
            counter.block(), table, column);
      case TableDefinition table -> out.list(table.columns(), column -> write(out, column))
          .list(table.indexes(),
              index -> out.add(index.oid(), index.name(), index.layout().id(), index.hidden(), index.method())
                  .list(index.operatorClasses()))
          .list(table.constraints(), constraint -> write(out, constraint));
      case ViewDefinition view -> out.list(view.columns(), column -> write(out, column)).add(view.query())
          .list(view.uses(), use -> out.list(use.written()).add(use.oid()).map(use.columns(), out::add)
              .list(new TreeSet<>(use.used())));
    }
    CatalogEntry entry = new CatalogEntry(place(object), Tuple.of(out.fields.toArray()).pack(),
        object instanceof SequenceDefinition sequence ? sequence.counter().id() : 0,
        object instanceof TableDefinition table ? table.layout() : null);
    // An entry that cannot be read would stop SQL everywhere.
    if (!read(entry, catalog::type).equals(Map.entry(object, traits)))
      throw new IllegalStateException(entry.place() + " is not read as it was written");
    return entry;
  }

  private static Map.Entry<CatalogObject, ObjectTraits> read(CatalogEntry entry, LongFunction<TypeDefinition> types) {
    In in = new In(Tuple.unpack((Buffer) entry.definition()));
    String schema = entry.place().schema();
    String name = entry.place().name();
    long oid = in.number();
    ObjectTraits traits = new ObjectTraits(in.text(), grants(in), in.map(in::text, () -> grants(in)),
        in.map(in::number, in::text), in.truth());
    CatalogObject object = switch (entry.place().kind()) {
      case DATABASE -> DatabaseDefinition.ONLY;
      case SCHEMA -> new SchemaDefinition(oid, schema);
      case EXTENSION -> new ExtensionDefinition(oid, schema, name, in.text());
      case SEQUENCE -> new SequenceDefinition(oid, schema, ColumnType.ofOid(in.small()).element(),
          new StoredCounters.Counter(entry.id(), name, in.number(), in.number(), in.number(), in.number(), in.truth(),
              in.number()),
          in.number(), in.small());
      case TYPE -> TypeDefinition.of(oid, schema, name, new EnumLabels(
          in.list(() -> new EnumValue(in.number(), in.text(), in.text(), Float.intBitsToFloat(in.small())))));
      case TABLE -> new TableDefinition(oid, schema, name, in.list(() -> column(in, types)),
          in.list(() -> new IndexDefinition(in.number(), in.text(), layout(entry.layout(), in.number()), in.truth(),
              in.text(), in.list(in::text))),
          in.list(() -> constraint(in)), entry.layout());
      case VIEW -> new ViewDefinition(oid, schema, name, in.list(() -> column(in, types)), in.text(),
          in.list(() -> new ViewDefinition.Use(in.list(in::text), in.number(), in.map(in::small, in::text),
              new TreeSet<>(in.list(in::small)))));
      case INDEX, UNIQUE_CONSTRAINT, CONSTRAINT -> throw malformed();
    };
    if (in.position != in.fields.size()) throw malformed();
    return Map.entry(object, traits);
  }

  private static SqlError malformed() { return SqlState.DATA_CORRUPTED.error("an entry of the catalog is malformed"); }

  static IndexLayout layout(TableLayout table, long id) {
    return table.all().stream().filter(index -> index.id() == id).findAny().orElseThrow(CatalogCodec::malformed);
  }

  private static void write(Out out, ObjectGrants grants) {
    out.map(grants.said(), ofRole -> out.map(ofRole, out::add));
  }

  private static ObjectGrants grants(In in) {
    return new ObjectGrants(in.map(in::text, () -> in.map(() -> Privilege.valueOf(in.text()), in::truth)));
  }

  private static void write(Out out, ColumnDefinition column) {
    out.add(column.number(), column.name(), column.type().oid(), column.type().modifier(), column.notNull(),
        column.generation(), column.expression(), column.sequence(),
        column.options().onUpdate(), column.options().defaultOnNull(), column.options().invisible());
  }

  private static ColumnType type(In in, LongFunction<TypeDefinition> types) {
    ColumnType type = ColumnType.ofOid(in.small()).withModifier(in.small());
    if (type.user() == null) return type;
    if (types.apply(type.user().oid()) instanceof TypeDefinition found) return type.withUser(found.type());
    throw malformed();
  }

  private static ColumnDefinition column(In in, LongFunction<TypeDefinition> types) {
    return new ColumnDefinition(in.small(), in.text(), type(in, types),
        in.truth(),
        ColumnDefinition.Generation.valueOf(in.text()), in.text(), in.number(),
        new ColumnDefinition.H2Options(in.text(), in.truth(), in.truth()));
  }

  private static void write(Out out, TableConstraint constraint) {
    switch (constraint) {
      case TableConstraint.Key key -> out.add("k", key.oid(), key.name(), key.index());
      case TableConstraint.Check check ->
        out.add("c", check.oid(), check.name(), check.expression(), check.validated());
      case TableConstraint.ForeignKey key ->
        out.add("f", key.oid(), key.name()).list(key.columns()).add(key.parent()).list(key.parentColumns())
            .add(key.parentIndex(), key.onDelete(), key.onUpdate(), key.timing(), key.validated());
    }
  }

  private static TableConstraint constraint(In in) {
    return switch (in.text()) {
      case "k" -> new TableConstraint.Key(in.number(), in.text(), in.number());
      case "c" -> new TableConstraint.Check(in.number(), in.text(), in.text(), in.truth());
      case "f" -> new TableConstraint.ForeignKey(in.number(), in.text(), in.list(in::small), in.number(),
          in.list(in::small), in.number(),
          TableConstraint.Action.valueOf(in.text()), TableConstraint.Action.valueOf(in.text()),
          TableConstraint.Timing.valueOf(in.text()), in.truth());
      default -> throw malformed();
    };
  }

  private static final class Out {
    private final List<Object> fields = new ArrayList<>();

    Out add(Object... values) {
      for (Object value : values) fields.add(value instanceof Enum<?> constant ? constant.name() : value);
      return this;
    }

    Out list(Collection<?> values) { return add(values.size()).add(values.toArray()); }

    <T> Out list(Collection<T> items, Consumer<T> item) {
      add(items.size());
      items.forEach(item);
      return this;
    }

    <K, V> Out map(Map<K, V> map, Consumer<V> value) {
      return list(new TreeSet<>(map.keySet()), key -> {
        add(key);
        value.accept(map.get(key));
      });
    }
  }

  private static final class In {
    private final Tuple fields;
    private int position;

    In(Tuple fields) { this.fields = fields; }

    long number() { return fields.getLong(position++); }

    int small() { return Math.toIntExact(number()); }

    String text() { return fields.getString(position++); }

    boolean truth() { return fields.getBoolean(position++); }

    <T> List<T> list(Supplier<T> item) {
      List<T> items = new ArrayList<>();
      for (long left = number(); left > 0; left--) items.add(item.get());
      return List.copyOf(items);
    }

    <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
      Map<K, V> map = new TreeMap<>();
      for (long left = number(); left > 0; left--) map.put(key.get(), value.get());
      return map;
    }
  }
}
