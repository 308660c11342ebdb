package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.JsonReading;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.expression.ExpressionTooCostly;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.expression.SearchExpression;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.text.WordStemmer;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Execution;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the documents of one index from the rows of keys, in two steps, so that the second can be left out for unchanged values. For one thread. */
public final class DocumentReader {
  /** If the execution of the rows throws this, the key counts as a failure. */
  public static final CommandError TOO_LARGE = new CommandError(
      "ERR The document needs more than memory.work to be indexed");
  /** Of all indexed values of a key. It bounds the heap that one document takes. */
  private static final int BYTES_MAX = 8 << 20;
  /** A JSON document is read whole. */
  private static final int JSON_BYTES_MAX = 64 << 20;

  private final IndexSpec index;
  private final TextLayout layout;
  private final Set<Bytes> stopWords;
  /** Null: all keys are documents. */
  private final SearchExpression filter;
  private final Map<String, WordStemmer> stemmers = new HashMap<>();

  public DocumentReader(IndexSpec index) {
    this.index = index;
    layout = new TextLayout(index);
    filter = index.rules().filter() == null ? null : SearchExpression.parse(index.rules().filter());
    stopWords = index.stopWords().stream().map(Bytes::utf8).collect(Collectors.toSet());
  }

  public TextLayout layout() { return layout; }

  /**
   * Null: the key has no document, since it is absent, of another type or filtered out. Exceptions of the rows pass.
   * Their execution is told of the memory of both steps.
   */
  public DocumentValues read(Key key, Tx rows) {
    if (LabelIndex.isId(index.id())) return labels(key, rows);
    Header header = Header.stored(rows, key);
    if (header != null && index.keyType() == IndexSpec.KeyType.JSON && JsonReading.isDocument(header)
        && header.encoding().hasParts() && header.size() > JSON_BYTES_MAX)
      return failed(key, deadlines(header), "The JSON document is larger than " + JSON_BYTES_MAX + " bytes");
    KeySource source = null;
    try {
      source = KeySource.open(index, rows, key, JsonWork.of(rows.execution()));
      if (source == null || !passesFilter(key, source)) return null;
      List<FieldValues> fields = fields(source, rows.execution());
      String language = source.language(index);
      float score = score(source);
      return new DocumentValues(key, deadlines(source), null, language, score, fields);
    } catch (Unindexable failure) {
      return failed(key, deadlines(source), failure.getMessage());
    } catch (ExpressionTooCostly costly) {
      return failed(key, deadlines(source), costly.reason());
    } catch (CommandError beyondLimit) {
      // A hash is read from the rows all along, but JSON is in memory by now.
      if (beyondLimit != TOO_LARGE && !(source instanceof KeySource.OfJson)) throw beyondLimit;
      return failed(key, source == null ? deadlines(header) : deadlines(source), beyondLimit.reason());
    }
  }

  /** The document has no deadline, because the index does not hear of a new TTL. Queries read the key's header. */
  private DocumentValues labels(Key key, Tx rows) {
    List<byte[]> tags = LabelIndex.tags(rows, key);
    return tags.isEmpty()
        ? null
        : new DocumentValues(key, new Deadlines(Deadlines.NEVER, Deadlines.NEVER), null, index.rules().language(), 0,
            List.of(new FieldValues(tags, List.of())));
  }

  /** Whether the key has the index's type and passes its filter. Without a filter, only its header is read. */
  public boolean covers(Key key, Tx rows) {
    if (filter == null) return KeySource.headerOf(index, rows, key) != null;
    return KeySource.open(index, rows, key, JsonWork.of(rows.execution())) instanceof KeySource source
        && passesFilter(key, source);
  }

  private boolean passesFilter(Key key, KeySource source) {
    return filter == null || filter.accepts(name -> filterValue(key, source, name));
  }

  private RowValue filterValue(Key key, KeySource source, String name) {
    LoadedValue value = new KeyContents(index, key, 1, source).get(name);
    if (value == null) return null;
    if (value.number() != null) return RowValue.of(value.number());
    return value.text() == null ? RowValue.NULL : RowValue.of(value.text().toByteArray());
  }

  private DocumentValues failed(Key key, Deadlines deadlines, String why) {
    return new DocumentValues(key, deadlines, why, index.rules().language(), 0, List.of());
  }

  private List<FieldValues> fields(KeySource source, Execution execution) throws Unindexable {
    List<FieldValues> fields = new ArrayList<>(index.fields().size());
    long bytes = 0;
    long vectorBytes = 0;
    for (IndexField field : index.fields()) {
      FieldValues values = values(source, field);
      fields.add(values);
      bytes += values == null ? 0 : values.bytes();
      if (values != null && field.type() == IndexField.Type.VECTOR) vectorBytes += values.bytes();
      if (bytes > BYTES_MAX) throw tooLarge();
    }
    execution.keep(vectorBytes + DocumentText.heapBytesMax(bytes - vectorBytes));
    return fields;
  }

  private static FieldValues values(KeySource source, IndexField field) throws Unindexable {
    switch (source) {
      case KeySource.OfHash hash -> {
        Slice value = hash.get(field.identifier());
        if (value != null && value.length() > BYTES_MAX) throw tooLarge();
        return value == null ? null : FieldValues.ofHash(field, value);
      }
      case KeySource.OfJson json -> {
        List<JsonValue> matches = json.select(field.identifier());
        // Matches may overlap, and so be larger than the document.
        if (matches.stream().mapToLong(match -> match.text().length()).sum() > BYTES_MAX) throw tooLarge();
        return matches.isEmpty() ? null : FieldValues.ofJson(field, matches);
      }
    }
  }

  private static Unindexable tooLarge() {
    return new Unindexable("The indexed values are larger than " + BYTES_MAX + " bytes");
  }

  private float score(KeySource source) {
    Slice given = source.property(index.rules().scoreField());
    float score = given == null ? Float.NaN : (float) Numbers.toDouble(given.array(), given.offset(), given.length());
    return Float.isFinite(score) ? score : (float) index.rules().score();
  }

  private static Deadlines deadlines(Header header) {
    return new Deadlines(Deadlines.orNever(header.expireAtMillis()), Deadlines.NEVER);
  }

  private static Deadlines deadlines(KeySource source) {
    return new Deadlines(Deadlines.orNever(source.header().expireAtMillis()),
        source instanceof KeySource.OfHash hash ? hash.fieldDeadlineMillis() : Deadlines.NEVER);
  }

  /** Finds the words and tags. */
  public IndexedDocument analyze(DocumentValues values) {
    if (values.failure() != null) return IndexedDocument.failed(values.key(), values.failure());
    try {
      DocumentText text = new DocumentText(layout);
      List<IndexedDocument.Field> fields = new ArrayList<>(index.fields().size());
      for (int i = 0; i < index.fields().size(); i++) {
        IndexField field = index.fields().get(i);
        FieldValues given = values.fields().get(i);
        fields.add(given == null ? null : IndexedDocument.Field.of(field, given));
        if (given == null || field.type() != IndexField.Type.TEXT || field.is(IndexField.Flag.NOINDEX)) continue;
        WordStemmer stemmer = field.is(IndexField.Flag.NOSTEM)
            ? null
            : stemmers.computeIfAbsent(values.language(), WordStemmer::new);
        text.add(field, layout.numberOf(i), given.texts(), stopWords, stemmer);
      }
      return new IndexedDocument(values.key(), null, values.score(), text, fields);
    } catch (Unindexable failure) {
      return IndexedDocument.failed(values.key(), failure.getMessage());
    }
  }
}
