package io.vertikv.search.document;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.JsonReading;
import io.vertikv.redis.json.path.JsonPath;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisHash;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The stored value of a key that has the type of an index. */
sealed interface KeySource {
  /** Null: the key is absent, or of another type. */
  static Header headerOf(IndexSpec index, Tx rows, Key key) {
    Header header = Header.stored(rows, key);
    if (header == null || !KeyEntry.isAlive(rows, key.header(), header)) return null;
    boolean isHash = index.keyType() == IndexSpec.KeyType.HASH;
    return (isHash ? header.type() == ValueType.HASH : JsonReading.isDocument(header)) ? header : null;
  }

  /** Null: the key is absent, or of another type. */
  static KeySource open(IndexSpec index, Tx rows, Key key, JsonWork work) {
    Header header = headerOf(index, rows, key);
    if (header == null) return null;
    if (header.type() == ValueType.HASH) return new OfHash(header, RedisHash.of(rows, key));
    return new OfJson(header, new JsonValue(JsonReading.text(rows, key, header, work), work), work);
  }

  Header header();

  /** The text of LANGUAGE_FIELD, SCORE_FIELD or PAYLOAD_FIELD; null: the key has none, or the identifier is null. */
  Slice property(String identifier);

  default String language(IndexSpec index) {
    Slice given = property(index.rules().languageField());
    for (int i = 0; given != null && i < IndexSpec.LANGUAGES.size(); i++) {
      String language = IndexSpec.LANGUAGES.get(i);
      if (given.length() == language.length() && language.equalsIgnoreCase(given.toString())) return language;
    }
    return index.rules().language();
  }

  /** Notes the deadlines of the fields that were read. */
  final class OfHash implements KeySource {
    private final Header header;
    private final RedisHash hash;
    private final boolean hasFieldTtls;
    private long firstDeadlineMillis = Long.MAX_VALUE;
    private boolean hasReadField;

    private OfHash(Header header, RedisHash hash) {
      this.header = header;
      this.hash = hash;
      hasFieldTtls = header.encoding().hasParts() && RedisHash.hasFieldTtls(header);
    }

    @Override
    public Header header() { return header; }

    RedisHash hash() { return hash; }

    Slice get(String identifier) {
      byte[] name = identifier.getBytes(StandardCharsets.UTF_8);
      Slice value = hash.get(name);
      if (value != null && hasFieldTtls) {
        hasReadField = true;
        firstDeadlineMillis = Math.min(firstDeadlineMillis, Deadlines.orNever(hash.expireAtMillis(name)));
      }
      return value;
    }

    @Override
    public Slice property(String identifier) { return identifier == null ? null : get(identifier); }

    /** When what was read changes without a write. A hash without any field that was read ends with its last field. */
    long fieldDeadlineMillis() {
      if (!hasFieldTtls || hasReadField) return firstDeadlineMillis;
      long[] last = {0};
      hash.eachWithTime((_, millis) -> last[0] = Math.max(last[0], Deadlines.orNever(millis)));
      return last[0];
    }
  }

  record OfJson(Header header, JsonValue root, JsonWork work) implements KeySource {
    /** A malformed path matches nothing. */
    List<JsonValue> select(String identifier) {
      JsonPath path = JsonPath.of(Slice.of(identifier.getBytes(StandardCharsets.UTF_8)), work);
      return path.isValid() ? path.select(root) : List.of();
    }

    @Override
    public Slice property(String identifier) {
      List<JsonValue> matches = identifier == null ? List.of() : select(identifier);
      if (matches.isEmpty()) return null;
      JsonValue first = matches.getFirst();
      if (first.is(JsonValue.Kind.STRING)) return Slice.of(first.content());
      return first.is(JsonValue.Kind.NUMBER) ? first.text() : null;
    }
  }
}
