package io.vertikv.redis.index;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What FT.CREATE and FT.ALTER have said of an index. Immutable.
 *
 * @param id        never 0, and never used again; FT.ALTER gives a new one
 * @param words     the arguments of an FT.CREATE that makes this index, after the name
 * @param prefixes  at least one; the empty prefix stands for all keys
 * @param stopWords in lower case
 * @param fields    in the order of the schema
 */
public record IndexSpec(long id, String name, List<Bytes> words, KeyType keyType, List<Bytes> prefixes,
    Rules rules, Set<Option> options, List<String> stopWords, List<IndexField> fields) {
  public static final List<String> DEFAULT_STOP_WORDS = List.of("a", "is", "the", "an", "and", "are", "as", "at", "be",
      "but", "by", "for", "if", "in", "into", "it", "no", "not", "of", "on", "or", "such", "that", "their", "then",
      "there", "these", "they", "this", "to", "was", "will", "with");
  /** The languages of Redis that have a stemmer here. */
  public static final List<String> LANGUAGES = List.of("arabic", "armenian", "basque", "catalan", "danish", "dutch",
      "english", "finnish", "french", "german", "greek", "hindi", "hungarian", "indonesian", "irish", "italian",
      "lithuanian", "nepali", "norwegian", "portuguese", "romanian", "russian", "serbian", "spanish", "swedish",
      "tamil", "turkish", "yiddish");

  public enum KeyType {
    HASH, JSON
  }

  /** In the order of FT.INFO. */
  public enum Option {
    NOFREQS, NOFIELDS, NOOFFSETS, NOHL, MAXTEXTFIELDS, SKIPINITIALSCAN
  }

  /** Which keys are documents, and their properties. The filter and the three fields are null if not given. */
  public record Rules(String filter, String language, String languageField, double score, String scoreField,
      String payloadField) {}

  /** @throws CommandError the words are no definition */
  public static IndexSpec of(long id, String name, List<Bytes> words) {
    return new DefinitionParser(words).parse(id, name);
  }

  /** The definition with further fields, as FT.ALTER names them. @throws CommandError the words are no new fields */
  public IndexSpec withFields(long newId, List<Bytes> more) {
    // The first word must not be taken for an option of the last field.
    List<IndexField> added = new DefinitionParser(more).fields(keyType);
    IndexSpec longer = of(newId, name, Stream.concat(words.stream(), more.stream()).toList());
    if (!longer.fields.equals(Stream.concat(fields.stream(), added.stream()).toList()))
      throw new CommandError("ERR the first new field must not be named like an option of a field");
    return longer;
  }

  /** Null: there is none. */
  public IndexField field(String fieldName) {
    for (IndexField field : fields) if (field.name().equals(fieldName)) return field;
    return null;
  }

  public boolean has(Option option) { return options.contains(option); }

  /** Whether a key of this name has one of the prefixes. */
  public boolean covers(byte[] keyName) {
    Bytes key = Bytes.of(keyName);
    return prefixes.stream().anyMatch(key::startsWith);
  }
}
