package io.vertikv.redis.index.rdb;

import io.vertikv.redis.index.IndexField.Flag;
import io.vertikv.redis.index.IndexField.Type;
import io.vertikv.redis.index.VectorOptions.Metric;
import io.vertikv.redis.index.VectorOptions.NumberType;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.type.WriteCommand;
import java.util.List;

/**
 * The record in which Redis' search module saves its definitions before the keys. Items are those of {@link ModuleInput}.
 * A text ends with a zero byte; {@code x?} is 0, or 1 and x; {@code x*} is a count and that many x.
 *
 * <pre>
 * record:  index*
 * index:   name | flags | field* | rule | [stop word*] | [(term | group*)*] | timeout | alias*
 * field:   name | path? (since 18) | type | options | sort number
 *          | [text number | weight] | [tag flags | separator] | [vector] | [system]
 * rule:    key type | prefix* | filter? | language field? | score field? | payload field?
 *          | score | language | index all (since 24)
 * vector:  blob bytes (since 20) | algorithm | [inner algorithm | threshold]
 *          | type | dimensions | metric | multi (since 21) | its own
 * </pre>
 */
final class RdbIndexForm {
  static final String NAME = "ft_index0";
  /** The record of the dictionaries for spelling. */
  static final String DICTIONARIES = "scdtype00";
  /** A field of the file with one {@link WriteCommand}, for the databases in which Redis has no indexes. */
  static final String OWN_FIELD = "vertikv-index";

  /** That of RediSearch 2.0. */
  static final int OLDEST = 17;
  static final int WITH_PATHS = 18;
  static final int WITH_BLOB_BYTES = 20;
  static final int WITH_MULTI = 21;
  /** That of RediSearch 2.8 and 2.10. */
  static final int WITH_SYSTEMS = 23;
  static final int WITH_INDEX_ALL = 24;
  /** That of Redis 8.2. It drops a vector field's capacity and block size. */
  static final int WITH_EPSILON = 25;
  static final int WITH_RERANK = 27;
  static final int NEWEST = 27;

  // The flags of an index.
  static final int TERM_OFFSETS = 0x1;
  static final int FIELD_FLAGS = 0x2;
  static final int STOP_WORDS = 0x8;
  static final int FREQUENCIES = 0x10;
  static final int BYTE_OFFSETS = 0x40;
  static final int WIDE = 0x80;
  static final int SYNONYMS = 0x100;
  static final int TEMPORARY = 0x200;
  static final int SKIPS_SCAN = 0x1000;
  static final int RENAMES = 0x4000;
  static final int VECTORS = 0x8000;
  static final int SKIPS_EMPTY = 0x80000;

  /** By the number of their bit. The next bit is that of shapes. */
  static final List<Type> TYPES = List.of(Type.TEXT, Type.NUMERIC, Type.GEO, Type.TAG, Type.VECTOR);
  static final int SHAPE = 0x20;
  static final int PHONETIC = 0x8;

  // The flags of a tag field.
  static final int CASE_SENSITIVE = 0x1;
  static final int USUAL_TAG = 0x6;

  // The algorithms of a vector field. A tiered one names an inner one.
  static final int FLAT = 0;
  static final int HNSW = 1;
  static final int TIERED = 2;
  static final int VAMANA = 3;

  static final double USUAL_EPSILON = 0.01;

  /** These three are in the order of their numbers. */
  static final List<NumberType> NUMBER_TYPES = List.of(NumberType.FLOAT32, NumberType.FLOAT64, NumberType.BFLOAT16,
      NumberType.FLOAT16, NumberType.INT8, NumberType.UINT8);
  static final List<Metric> METRICS = List.of(Metric.L2, Metric.IP, Metric.COSINE);
  static final List<String> LANGUAGES = List.of("english", "arabic", "basque", "catalan", "chinese", "danish", "dutch",
      "finnish", "french", "german", "greek", "hindi", "hungarian", "italian", "indonesian", "irish", "lithuanian",
      "nepali", "norwegian", "portuguese", "romanian", "russian", "spanish", "swedish", "tamil", "turkish", "armenian",
      "serbian", "yiddish", "tagalog", "malay");

  private RdbIndexForm() {}

  /** Among the options of a field; 0: it is not there. */
  static int bitOf(Flag flag) {
    return switch (flag) {
      case CASESENSITIVE -> 0;
      case SORTABLE -> 0x1;
      case NOSTEM -> 0x2;
      case NOINDEX -> 0x4;
      case UNF -> 0x20;
      case WITHSUFFIXTRIE -> 0x40;
      case INDEXEMPTY -> 0x100;
      case INDEXMISSING -> 0x200;
    };
  }
}
