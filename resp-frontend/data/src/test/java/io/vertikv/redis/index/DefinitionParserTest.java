package io.vertikv.redis.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionParserTest {
  private static final String VECTOR = "TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2";

  static List<Bytes> words(String line) { return Stream.of(line.split(" ")).map(Bytes::utf8).toList(); }

  private static IndexSpec parse(String line) { return IndexSpec.of(1, "i", words(line)); }

  private static String error(String line) { return assertThrows(CommandError.class, () -> parse(line)).text(); }

  private static String fields(int count, String type) {
    return IntStream.range(0, count).mapToObj(at -> " f" + at + " " + type)
        .collect(Collectors.joining("", "SCHEMA", ""));
  }

  @Test
  void anIndexWithoutOptionsCoversAllHashes() {
    IndexSpec index = parse("SCHEMA a TEXT");
    assertEquals(IndexSpec.KeyType.HASH, index.keyType());
    assertEquals(List.of(Bytes.EMPTY), index.prefixes());
    assertEquals(new IndexSpec.Rules(null, "english", null, 1, null, null), index.rules());
    assertEquals(IndexSpec.DEFAULT_STOP_WORDS, index.stopWords());
    assertEquals(index.prefixes(), parse("PREFIX 0 SCHEMA a TEXT").prefixes());
  }

  @Test
  void optionsAreReadInAnyCase() {
    IndexSpec index = parse("on json prefix 2 a: SCHEMA filter @n>1 language German language_field l score 0.5 "
        + "score_field s payload_field p stopwords 3 Foo bar foo maxtextfields nooffsets schema $.n as n numeric");
    assertEquals(IndexSpec.KeyType.JSON, index.keyType());
    assertEquals(words("a: SCHEMA"), index.prefixes());
    assertEquals(new IndexSpec.Rules("@n>1", "german", "l", 0.5, "s", "p"), index.rules());
    assertEquals(List.of("bar", "foo"), index.stopWords());
    assertEquals("[NOOFFSETS, NOHL, MAXTEXTFIELDS]", index.options().toString());
    assertEquals("$.n", index.field("n").identifier());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TEXT NOSTEM INDEXEMPTY SORTABLE UNF | [SORTABLE, UNF, NOSTEM, INDEXEMPTY]
      TAG SORTABLE                        | [SORTABLE]
      TAG CASESENSITIVE SORTABLE          | [CASESENSITIVE, SORTABLE, UNF]
      NUMERIC INDEXMISSING SORTABLE       | [SORTABLE, UNF, INDEXMISSING]
      GEO NOINDEX                         | [NOINDEX]
      """)
  void aFieldHasTheFlagsThatRedisShows(String field, String flags) {
    assertEquals(flags, parse("SCHEMA a " + field).field("a").flags().toString());
  }

  @Test
  void aSortableFieldOfJsonKeepsItsCase() {
    assertEquals("[SORTABLE, UNF]", parse("ON JSON SCHEMA $.a AS a TEXT SORTABLE").field("a").flags().toString());
  }

  @Test
  void onlyTheTagsOfHashesAreDividedByDefault() {
    assertEquals(',', parse("SCHEMA a TAG").field("a").separator());
    assertEquals(0, parse("ON JSON SCHEMA a TAG").field("a").separator());
    assertEquals(';', parse("ON JSON SCHEMA a TAG SEPARATOR ;").field("a").separator());
  }

  @Test
  void aVectorFieldHasItsAttributesOrTheDefaults() {
    IndexSpec index = parse("SCHEMA a VECTOR HNSW 6 " + VECTOR + " b VECTOR HNSW 16 M 4 EF_CONSTRUCTION 30 "
        + "EF_RUNTIME 7 EPSILON 0.5 INITIAL_CAP 9 DIM 4096 TYPE BFLOAT16 DISTANCE_METRIC IP");
    assertEquals(new VectorOptions(VectorOptions.Algorithm.HNSW, VectorOptions.NumberType.FLOAT32, 2,
        VectorOptions.Metric.L2, 16, 200, 10, 0.01), index.field("a").vector());
    assertEquals(new VectorOptions(VectorOptions.Algorithm.HNSW, VectorOptions.NumberType.BFLOAT16, 4096,
        VectorOptions.Metric.IP, 4, 30, 7, 0.5), index.field("b").vector());
  }

  /** The texts are those of RediSearch 8.0.2. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ON HASH SCHEMA | Fields arguments are missing
      ON SET SCHEMA a TEXT | Invalid rule type: SET
      PREFIX x SCHEMA a TEXT | Bad arguments for PREFIX: Could not convert argument to expected type
      PREFIX -1 SCHEMA a TEXT | Bad arguments for PREFIX: Value is outside acceptable bounds
      PREFIX 9 a SCHEMA a TEXT | Bad arguments for PREFIX: Expected an argument, but none provided
      FOO SCHEMA a TEXT | Unknown argument `FOO`
      SCORE 2 SCHEMA a TEXT | Invalid score
      SCORE x SCHEMA a TEXT | Invalid score
      LANGUAGE foo SCHEMA a TEXT | Invalid language
      SCHEMA a FOO | Invalid field type for field `a`
      SCHEMA a TEXT UNF | Field `UNF` does not have a type
      SCHEMA a NUMERIC INDEXEMPTY | Field `INDEXEMPTY` does not have a type
      SCHEMA a TEXT b AS a TAG | Duplicate field in schema - a
      SCHEMA a TEXT WEIGHT x | Bad arguments for weight: Could not convert argument to expected type
      SCHEMA v VECTOR FOO 0 | Bad arguments for vector similarity algorithm: Unknown argument
      SCHEMA v VECTOR FLAT 4 DIM 2 | Expected 4 parameters but got 2
      SCHEMA v VECTOR FLAT 0 | Missing mandatory parameter: cannot create FLAT index without specifying TYPE argument
      SCHEMA v VECTOR FLAT 2 M 3 | Bad arguments for algorithm FLAT: M
      SCHEMA v VECTOR HNSW 2 TYPE X | Bad arguments for vector similarity HNSW index `TYPE`: Unknown argument
      """)
  void aMalformedDefinitionIsRefused(String line, String text) {
    assertEquals(text, error(line));
  }

  @Test
  void anUnindexedFieldCannotIndexItsAbsence() {
    assertEquals("Field cannot be defined with both `NOINDEX` and `INDEXMISSING` `a`",
        error("SCHEMA a GEO INDEXMISSING NOINDEX"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TEMPORARY 9 SCHEMA a TEXT      | TEMPORARY
      LANGUAGE chinese SCHEMA a TEXT | LANGUAGE chinese
      SCHEMA a TEXT PHONETIC dm:en   | PHONETIC
      SCHEMA a GEOSHAPE              | GEOSHAPE
      SCHEMA a VECTOR SVS-VAMANA 0   | SVS-VAMANA
      """)
  void aMissingFeatureIsRefusedByName(String line, String name) {
    assertEquals("ERR " + name + " is not supported", error(line));
  }

  @Test
  void fieldsAndDimensionsAreLimited() {
    assertEquals(1024, parse(fields(1024, "TAG")).fields().size());
    assertEquals("ERR an index is limited to 1024 fields", error(fields(1025, "TAG")));
    assertEquals("ERR an index is limited to 128 TEXT fields", error(fields(129, "TEXT")));
    assertEquals(
        "Bad arguments for vector similarity FLAT index `DIM`: Value is outside acceptable bounds (at most 32768)",
        error("SCHEMA v VECTOR FLAT 2 DIM 32769"));
  }

  @Test
  void anErrorHasNoLineBreakOfTheClient() {
    assertEquals("Unknown argument `a  b`", error("a\r\nb SCHEMA a TEXT"));
  }

  @Test
  void anAddedFieldDoesNotChangeTheFieldBeforeIt() {
    IndexSpec index = parse("SCHEMA a TEXT");
    assertEquals(IndexSpec.of(2, "i", words("SCHEMA a TEXT b TAG")), index.withFields(2, words("b TAG")));
    assertThrows(CommandError.class, () -> index.withFields(2, words("sortable TAG")));
    assertThrows(CommandError.class, () -> index.withFields(2, words("weight AS w TAG")));
  }
}
