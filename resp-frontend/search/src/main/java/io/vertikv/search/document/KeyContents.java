package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.value.JsonOutput;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The fields of one hit, as Redis loads them for a reply. What is read is reported to the execution of the rows, so a caller that loads many
 * hits calls {@code Execution.dropKept} after each.
 */
public final class KeyContents {
  /** The name under which a whole JSON document is returned. */
  public static final String ROOT = "$";
  private static final String KEY = "__key";
  private static final int DIALECT_OF_ALL_MATCHES = 3;

  private final IndexSpec index;
  private final Key key;
  private final boolean showsAllMatches;
  private final KeySource source;

  /** A key that is absent or of another type has no fields. */
  public KeyContents(IndexSpec index, Tx rows, Key key, int dialect) {
    this(index, key, dialect, KeySource.open(index, rows, key, JsonWork.of(rows.execution())));
  }

  KeyContents(IndexSpec index, Key key, int dialect, KeySource source) {
    this.index = index;
    this.key = key;
    this.source = source;
    showsAllMatches = dialect >= DIALECT_OF_ALL_MATCHES;
  }

  /** All fields of a hash as texts, but for those of its language, score and payload; or a JSON document as {@value #ROOT}. */
  public void each(BiConsumer<Slice, LoadedValue> visitor) {
    if (source instanceof KeySource.OfHash hash) {
      IndexSpec.Rules rules = index.rules();
      List<Slice> hidden = Stream.of(rules.languageField(), rules.scoreField(), rules.payloadField())
          .filter(Objects::nonNull).map(KeyContents::slice).toList();
      hash.hash().each((name, value) -> {
        if (!hidden.contains(name)) visitor.accept(name, LoadedValue.of(value));
      });
    } else if (source instanceof KeySource.OfJson json) {
      visitor.accept(slice(ROOT), loaded(List.of(json.root()), json.work()));
    }
  }

  /**
   * @param name of a field of the schema, or else a field of the hash, a JSON path or {@code __key}
   * @return null: the key has no such value
   */
  public LoadedValue get(String name) {
    IndexField field = index.field(name);
    String identifier = field == null ? name : field.identifier();
    LoadedValue value = null;
    if (source instanceof KeySource.OfHash hash && hash.get(identifier) instanceof Slice text) {
      double number = field != null && field.type() == IndexField.Type.NUMERIC
          ? Numbers.toDouble(text.array(), text.offset(), text.length())
          : Double.NaN;
      value = Double.isNaN(number) ? LoadedValue.of(text) : LoadedValue.of(number);
    } else if (source instanceof KeySource.OfJson json && identifier.startsWith(ROOT)) {
      value = loaded(json.select(identifier), json.work());
    }
    return value == null && identifier.equals(KEY) ? LoadedValue.of(Slice.of(key.name())) : value;
  }

  /** The value of PAYLOAD_FIELD; null: there is none. */
  public Slice payload() {
    return source == null ? null : source.property(index.rules().payloadField());
  }

  /** That of the document's words. */
  public String language() {
    return source == null ? index.rules().language() : source.language(index);
  }

  private LoadedValue loaded(List<JsonValue> matches, JsonWork work) {
    if (matches.isEmpty()) return null;
    JsonValue first = matches.getFirst();
    if (!showsAllMatches) return loaded(first, (Slice) null);
    JsonOutput all = JsonOutput.reply(work).put('[');
    for (JsonValue match : matches) all.next().put(match.text());
    if (first.is(JsonValue.Kind.ARRAY)) first = first.element(0);
    return first == null ? null : loaded(first, all.put(']').text());
  }

  private static LoadedValue loaded(JsonValue value, Slice all) {
    return switch (value.kind()) {
      case NULL -> new LoadedValue(null, null, all);
      case BOOLEAN -> new LoadedValue(null, value.isTrue() ? 1.0 : 0.0, all);
      case NUMBER -> new LoadedValue(null, value.asDouble(), all);
      case STRING -> new LoadedValue(Slice.of(value.content()), null, all);
      case ARRAY, OBJECT -> new LoadedValue(value.text(), null, all);
    };
  }

  private static Slice slice(String text) { return Slice.of(text.getBytes(StandardCharsets.UTF_8)); }
}
