package io.vertikv.redis.index.rdb;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexField.Flag;
import io.vertikv.redis.index.IndexField.Type;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbReader;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Turns the record of {@link RdbIndexForm} into the commands that create its indexes in database 0. An index with a
 * feature that VertiKV lacks is left out as a whole, since its answers would differ. Reads one index.
 */
final class RdbIndexReader {
  /** Of all that is read for one index. No catalog is larger. */
  private static final int BYTES_MAX = 1 << 20;
  private static final int BYTES_PER_WORD = 2;
  private static final int SKIP_BYTES = 64 << 10;
  /** Compression, degree, two windows and the reduced dimensions. */
  private static final int VAMANA_NUMBERS = 5;

  private final ModuleInput in;
  private final int version;
  private final List<Object> options = new ArrayList<>();
  private final List<Object> schema = new ArrayList<>();
  private final List<byte[]> aliases = new ArrayList<>();
  private long bytes;
  /** Why the index is left out; null: it is not. */
  private String obstacle;

  private RdbIndexReader(ModuleInput in, int version) {
    this.in = in;
    this.version = version;
  }

  static WriteCommand ofOwnField(byte[] value) {
    try {
      ByteReader bytes = new ByteReader(value);
      WriteCommand command = WriteCommand.readFrom(bytes);
      bytes.expectEnd();
      if (command.db() >= 0 && command.words().size() > 1 && CatalogCommands.isWrite(command)) return command;
    } catch (MalformedBytes malformed) {
      throw BadPayload.content("the definition of a search index: " + malformed.getMessage());
    }
    throw BadPayload.content("the field " + RdbIndexForm.OWN_FIELD + " defines no search index");
  }

  /** Reads to the end of the record. */
  static void read(int version, ModuleInput in, RdbReader.Listener listener) {
    try {
      for (long left = in.unsigned(); left != 0; left--) new RdbIndexReader(in, version).index(listener);
      in.expectEnd();
    } catch (BadPayload bad) {
      if (bad.kind() != BadPayload.Kind.UNSUPPORTED) throw bad;
      in.skipRest();
      listener.lost("further search indexes, because one has " + bad.getMessage());
    }
  }

  private void index(RdbReader.Listener listener) {
    byte[] name = text();
    long flags = in.unsigned();
    repeat(this::field);
    rule();
    if ((flags & RdbIndexForm.STOP_WORDS) != 0) counted("STOPWORDS", this::string);
    boolean hasSynonyms = (flags & RdbIndexForm.SYNONYMS) != 0 && skipSynonyms();
    // The timeout of a temporary index.
    in.unsigned();
    repeat(() -> aliases.add(text()));
    flags(flags);

    List<WriteCommand> commands = new ArrayList<>();
    commands.add(WriteCommand.of(0, CatalogCommands.CREATE, name, options, "SCHEMA", schema));
    for (byte[] alias : aliases) commands.add(WriteCommand.of(0, CatalogCommands.ADD_ALIAS, alias, name));
    if (obstacle == null) check(commands);
    String shown = "the search index " + KeyUnits.printable(name);
    if (obstacle != null) {
      listener.lost(shown + ": " + obstacle);
      return;
    }
    commands.forEach(listener::command);
    if (hasSynonyms) listener.lost("the synonyms of " + shown);
  }

  private void check(List<WriteCommand> commands) {
    try {
      IndexCatalog catalog = IndexCatalog.EMPTY;
      for (WriteCommand command : commands) catalog = CatalogCommands.apply(command, catalog);
    } catch (CommandError refused) {
      obstacle = refused.reason();
    }
  }

  private void lacks(String feature) { if (obstacle == null) obstacle = feature + " is not supported"; }

  private void flags(long flags) {
    if ((flags & RdbIndexForm.TEMPORARY) != 0) lacks("TEMPORARY");
    if ((flags & RdbIndexForm.FREQUENCIES) == 0) options.add(IndexSpec.Option.NOFREQS);
    if ((flags & RdbIndexForm.FIELD_FLAGS) == 0) options.add(IndexSpec.Option.NOFIELDS);
    if ((flags & RdbIndexForm.TERM_OFFSETS) == 0) options.add(IndexSpec.Option.NOOFFSETS);
    else if ((flags & RdbIndexForm.BYTE_OFFSETS) == 0) options.add(IndexSpec.Option.NOHL);
    if ((flags & RdbIndexForm.WIDE) != 0) options.add(IndexSpec.Option.MAXTEXTFIELDS);
    if ((flags & RdbIndexForm.SKIPS_SCAN) != 0) options.add(IndexSpec.Option.SKIPINITIALSCAN);
  }

  private void field() {
    byte[] name = text();
    if (version >= RdbIndexForm.WITH_PATHS && in.unsigned() != 0) Collections.addAll(schema, text(), "AS");
    schema.add(name);
    long typeBit = in.unsigned();
    long bits = in.unsigned();
    // The sort number.
    in.signed();
    if (typeBit == RdbIndexForm.SHAPE) {
      if (version >= RdbIndexForm.WITH_SYSTEMS) in.unsigned();
      lacks("GEOSHAPE");
      return;
    }
    if (Long.bitCount(typeBit) != 1) throw BadPayload.unsupported("a field of several types");
    Type type = numbered(RdbIndexForm.TYPES, Long.numberOfTrailingZeros(typeBit), "an unknown type of field");
    schema.add(type);
    switch (type) {
      case TEXT -> weight();
      case TAG -> tag();
      case VECTOR -> vector();
      case NUMERIC, GEO -> {}
    }
    if ((bits & RdbIndexForm.PHONETIC) != 0) lacks("PHONETIC");
    // Redis' parser takes SORTABLE, UNF and NOINDEX only after the other options.
    for (Flag flag : List.of(Flag.NOSTEM, Flag.WITHSUFFIXTRIE, Flag.INDEXEMPTY, Flag.INDEXMISSING, Flag.SORTABLE,
        Flag.UNF, Flag.NOINDEX))
      if ((bits & RdbIndexForm.bitOf(flag)) != 0) schema.add(flag);
  }

  private void weight() {
    // The text number.
    in.unsigned();
    Collections.addAll(schema, "WEIGHT", in.float64());
  }

  private void tag() {
    boolean isCaseSensitive = (in.unsigned() & RdbIndexForm.CASE_SENSITIVE) != 0;
    byte[] separator = string();
    if (!Arrays.equals(separator, new byte[1])) Collections.addAll(schema, "SEPARATOR", separator);
    if (isCaseSensitive) schema.add(Flag.CASESENSITIVE);
  }

  private void vector() {
    if (version >= RdbIndexForm.WITH_BLOB_BYTES) in.unsigned();
    long algorithm = in.unsigned();
    if (algorithm == RdbIndexForm.TIERED) {
      algorithm = in.unsigned();
      in.unsigned();
    }
    List<Object> attributes = new ArrayList<>();
    Collections.addAll(attributes, "TYPE",
        numbered(RdbIndexForm.NUMBER_TYPES, in.unsigned(), "an unknown type of vector"), "DIM",
        in.unsigned(), "DISTANCE_METRIC", numbered(RdbIndexForm.METRICS, in.unsigned(), "an unknown metric"));
    if (version >= RdbIndexForm.WITH_MULTI) in.unsigned();
    if (algorithm == RdbIndexForm.FLAT) {
      skipNumbers(version < RdbIndexForm.WITH_EPSILON ? 2 : 0);
      Collections.addAll(schema, VectorOptions.Algorithm.FLAT, attributes.size(), attributes);
    } else if (algorithm == RdbIndexForm.HNSW) {
      skipNumbers(version < RdbIndexForm.WITH_EPSILON ? 1 : 0);
      Collections.addAll(attributes, "M", in.unsigned(), "EF_CONSTRUCTION", in.unsigned(), "EF_RUNTIME", in.unsigned());
      // 0 stands for the default.
      double epsilon = version < RdbIndexForm.WITH_EPSILON ? 0 : in.float64();
      if (epsilon != 0) Collections.addAll(attributes, "EPSILON", epsilon);
      if (version >= RdbIndexForm.WITH_RERANK) in.unsigned();
      Collections.addAll(schema, VectorOptions.Algorithm.HNSW, attributes.size(), attributes);
    } else if (algorithm == RdbIndexForm.VAMANA) {
      skipNumbers(VAMANA_NUMBERS);
      in.float64();
      lacks("SVS-VAMANA");
    } else {
      throw BadPayload.unsupported("an unknown algorithm for vectors");
    }
  }

  private void rule() {
    Collections.addAll(options, "ON", text());
    counted("PREFIX", this::text);
    for (String option : List.of("FILTER", "LANGUAGE_FIELD", "SCORE_FIELD", "PAYLOAD_FIELD"))
      if (in.unsigned() != 0) Collections.addAll(options, option, text());
    Collections.addAll(options, "SCORE", in.float64(), "LANGUAGE",
        numbered(RdbIndexForm.LANGUAGES, in.unsigned(), "an unknown language"));
    if (version >= RdbIndexForm.WITH_INDEX_ALL) in.unsigned();
  }

  /** False: there are none. */
  private boolean skipSynonyms() {
    long terms = in.unsigned();
    for (long left = terms; left != 0; left--) {
      skipString();
      for (long groups = in.unsigned(); groups != 0; groups--) skipString();
    }
    return terms != 0;
  }

  private void counted(String option, Supplier<byte[]> word) {
    List<byte[]> words = new ArrayList<>();
    repeat(() -> words.add(word.get()));
    Collections.addAll(options, option, words.size(), words);
  }

  private void repeat(Runnable item) { for (long left = in.unsigned(); left != 0; left--) item.run(); }

  private void skipNumbers(int count) { for (int i = 0; i < count; i++) in.unsigned(); }

  private static <T> T numbered(List<T> known, long number, String otherwise) {
    if (number < 0 || number >= known.size()) throw BadPayload.unsupported(otherwise);
    return known.get((int) number);
  }

  private byte[] text() {
    byte[] text = string();
    if (text.length == 0 || text[text.length - 1] != 0) throw BadPayload.content("a text of an index has no end");
    return Arrays.copyOf(text, text.length - 1);
  }

  private byte[] string() {
    long length = in.beginString();
    if (length > BYTES_MAX - bytes) throw BadPayload.unsupported("a definition of more than " + BYTES_MAX + " bytes");
    bytes += length + BYTES_PER_WORD;
    return in.read((int) length);
  }

  private void skipString() {
    for (long left = in.beginString(); left > 0; left -= SKIP_BYTES) in.read((int) Math.min(left, SKIP_BYTES));
  }
}
