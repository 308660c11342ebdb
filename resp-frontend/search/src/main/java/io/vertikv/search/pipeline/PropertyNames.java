package io.vertikv.search.pipeline;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.expression.SearchExpression;
import io.vertikv.search.query.Clause;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The slots of the properties that the next step can read. Each GROUPBY begins a new set of names. */
final class PropertyNames {
  private static final String KEY = "__key";
  private static final int SLOTS_MAX = 4096;
  private static final int DIALECT_OF_ALL_MATCHES = 3;

  /** @param provisional true: a sortable field that was used without a LOAD, which a later LOAD replaces */
  private record Named(int slot, boolean shown, boolean provisional) {}

  private final IndexSpec index;
  private final int dialect;
  private final boolean isHash;
  private final List<DocumentColumn> columns = new ArrayList<>();
  private final Map<String, Named> names = new LinkedHashMap<>();
  /** The properties that the command sets, such as scores. */
  private final Map<String, Integer> provided = new HashMap<>();
  private int width;
  private boolean grouped;
  /** Of LOAD *; negative: there is none. */
  private int allSlot = -1;

  PropertyNames(IndexSpec index, int dialect) {
    this.index = index;
    this.dialect = dialect;
    isHash = index.keyType() == IndexSpec.KeyType.HASH;
  }

  int width() { return width; }

  DocumentColumns columns(Clause query) { return new DocumentColumns(index, query, dialect, List.copyOf(columns)); }

  private int newSlot() {
    if (width == SLOTS_MAX) throw new CommandError("ERR a query may have at most " + SLOTS_MAX + " properties");
    return width++;
  }

  /** Gives the name a new slot, which hides an earlier one. */
  int define(String name, boolean shown) {
    int slot = newSlot();
    names.put(name, new Named(slot, shown, false));
    return slot;
  }

  int defineOnce(String name, boolean shown) {
    if (names.containsKey(name))
      throw new CommandError("Property `" + Letters.shown(name) + "` specified more than once");
    return define(name, shown);
  }

  void provide(String name, boolean shown) {
    if (name == null) newSlot();
    else provided.put(name, defineOnce(name, shown));
  }

  void provideKey(boolean shown) { addColumn(KEY, defineOnce(KEY, shown), false); }

  void load(String path, String name) {
    refuseLoadOfGroups();
    Named known = names.get(name);
    if (known != null && !known.provisional) names.put(name, new Named(known.slot, true, false));
    else if (provided.containsKey(path)) names.put(name, new Named(provided.get(path), true, false));
    else addColumn(path, define(name, true), false);
  }

  void loadAll() {
    refuseLoadOfGroups();
    if (allSlot >= 0) return;
    allSlot = newSlot();
    columns.add(new DocumentColumn(allSlot, DocumentColumn.Source.ALL, null, -1));
  }

  private void refuseLoadOfGroups() {
    if (grouped) throw new CommandError("LOAD cannot be applied after projectors or reducers");
  }

  /** @param sortForm true: the value by which the index sorts */
  private void addColumn(String path, int slot, boolean sortForm) {
    IndexField field = index.field(path);
    DocumentColumn.Source source = sortForm ? DocumentColumn.Source.SORT_TEXT : DocumentColumn.Source.FIELD;
    // The index has the first number of a JSON array, while LOAD gives the array.
    if (field != null && field.type() == IndexField.Type.NUMERIC && (isHash || sortForm))
      source = DocumentColumn.Source.NUMBER;
    if (field == null && path.equals(KEY)) source = DocumentColumn.Source.KEY;
    columns.add(new DocumentColumn(slot, source, path, field == null ? -1 : index.fields().indexOf(field)));
  }

  /**
   * The slot of a property. As in Redis, a sortable field needs no LOAD, and is then shown in the reply.
   *
   * @param loads true: other fields of the schema need no LOAD either
   * @throws CommandError with the given text, in which {@code %s} stands for the name
   */
  int slotOf(String name, boolean loads, String refusal) {
    Named known = names.get(name);
    if (known != null) return known.slot;
    if (name.equals(SearchExpression.MATCHED_TERMS) && !loads) {
      columns.add(new DocumentColumn(define(name, false), DocumentColumn.Source.TERMS, null, -1));
      return columns.getLast().slot();
    }
    IndexField field = grouped ? null : index.field(name);
    boolean loaded = isHash && allSlot >= 0;
    boolean sortable = field != null && field.is(IndexField.Flag.SORTABLE);
    if (field == null || !(loads || loaded || sortable))
      throw new CommandError(refusal.replace("%s", Letters.shown(name)));
    int slot = newSlot();
    // LOAD * shows the field as it is stored.
    names.put(name, new Named(slot, !loaded || !name.equals(field.identifier()), sortable));
    addColumn(name, slot, sortable && !loaded && (isHash || dialect < DIALECT_OF_ALL_MATCHES));
    return slot;
  }

  void beginGroups() {
    grouped = true;
    allSlot = -1;
    names.clear();
  }

  List<RowPipeline.Output> outputs() {
    List<RowPipeline.Output> outputs = new ArrayList<>();
    names.forEach((name, named) -> {
      if (named.shown) outputs.add(new RowPipeline.Output(Bytes.utf8(name), named.slot));
    });
    if (allSlot >= 0) outputs.add(new RowPipeline.Output(null, allSlot));
    return outputs;
  }
}
