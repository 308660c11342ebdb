package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.expression.SearchExpression;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.search.query.SearchParser;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parsers of search queries, and of the expressions of FT.AGGREGATE. */
final class SearchDecoders {
  static final IndexSpec INDEX = IndexSpec.of(1, "index",
      Stream.of(("ON HASH PREFIX 1 doc: FILTER @n>0 STOPWORDS 1 the SCHEMA "
          + "t TEXT WEIGHT 2 SORTABLE u TEXT NOSTEM tag TAG SEPARATOR ; INDEXMISSING n NUMERIC g GEO "
          + "v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2").split(" ", -1)).map(Bytes::utf8).toList());

  private static final List<String> CLAUSES = List.of("hello", "the", "hel*", "*llo", "%%helo%%", "\"hello world\"",
      "w'h?l*o'",
      "$word", "é\\-x", "12.5", "@t:hello", "@t|u:(a|b)", "@tag:{a b|c\\ d|e*}", "@tag:{$word}", "@n:[1 (5]",
      "@n:[-inf $number]",
      "@n>=3", "@n!=$number", "@g:[13.4 52.5 10 km]", "ismissing(@tag)", "@v:[VECTOR_RANGE 0.5 $vector]",
      "(a b)=>{$weight: 2; $slop: 1; $inorder: true}",
      "@v:[VECTOR_RANGE 1 $vector]=>{$yield_distance_as: d; $epsilon: 0.1}");
  private static final List<String> NEAREST = List.of("=>[KNN 3 @v $vector]",
      "=>[KNN $number @v $vector EF_RUNTIME 20 AS d]");
  private static final Args PARAMETERS = Args.of(0,
      Stream.of("PARAMS", "6", "word", "hello", "number", "2", "vector", "\0\0\0?\0\0\0@")
          .map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
  private static final int DIALECTS = 4;

  private static final List<String> OPERANDS = List.of("1", "-2.5e3", "1700000000", "inf", "@n", "@t",
      "exists(@missing)", "NULL",
      "'a,b c'", "\"q\\\"\"", "'13.4,52.5'", "parsetime('2024-02-29 12:30:01 +0100', '%Y-%m-%d %H:%M:%S %z')",
      "parsetime('Mon Feb 5 060 12 1', '%a %b %e %j %U %s')", "matched_terms(2)");
  /** Each # stands for an expression. */
  private static final List<String> OPERATIONS = List.of("# + #", "# - #", "# * #", "# / #", "# % #", "# ^ #", "# < #",
      "# == #",
      "# && #", "# || #", "!#", "(#)", "exists(#)", "case(#, #, #)", "floor(#)", "log2(#)", "upper(#)",
      "substr(#, 1, 2)",
      "substr(@t, #, #)", "contains(#, #)", "split(#, ',', ' ')", "format('%s-%s%%', #, #)", "to_number(#)",
      "to_str(#)",
      "timefmt(#, '%FT%T %10j %-d %c %G-%V')", "month(#)", "dayofweek(#)", "geodistance(#, #)");
  private static final int DEPTH_MAX = 3;

  private SearchDecoders() {}

  static TestedDecoder queries() {
    return new TestedDecoder(random -> {
      int dialect = 1 + random.nextInt(DIALECTS);
      String query = random.nextInt(5) == 0
          ? "(" + query(1, random) + ")" + Draws.oneOf(NEAREST, random)
          : query(0, random);
      return new DecoderSample("dialect " + dialect, query.getBytes(UTF_8), input -> {
        QueryOptions options = new QueryOptions();
        options.read(PARAMETERS, 0);
        options.dialect(dialect);
        SearchParser.parse(INDEX, input.bytes(), options, new AnnouncedMemory());
      });
    }, Vocabulary.of("( ) [ ] { } | - ~ * % \" ' \\ @ @t: @t| : ; $ $word => =>{ w' inf nan 1e999 KNN AS \303 \0",
        LengthForm.DECIMAL),
        List.of(CommandError.class), new MemoryBound(4L * AnnouncedMemory.BYTES_MAX, 512));
  }

  private static String query(int depth, RandomGenerator random) {
    return switch (depth == DEPTH_MAX ? 0 : random.nextInt(7)) {
      case 1 -> query(depth + 1, random) + " " + query(depth + 1, random);
      case 2 -> query(depth + 1, random) + " | " + query(depth + 1, random);
      case 3 -> Draws.oneOf(List.of("(", "-(", "~("), random) + query(depth + 1, random) + ")";
      default -> Draws.oneOf(CLAUSES, random);
    };
  }

  /** An expression is also evaluated, because the formats of its functions are decoded only then. */
  static TestedDecoder expressions() {
    return new TestedDecoder(
        random -> new DecoderSample("expression", expression(0, random).getBytes(UTF_8), SearchDecoders::evaluate),
        Vocabulary.of("( ) , ! - +1 ^2 &&1 @ ' \" \\ % %s %E %9 %Y %z abs( 1e999 nan 0x \303 \0", LengthForm.DECIMAL),
        List.of(CommandError.class), new MemoryBound(8L * AnnouncedMemory.BYTES_MAX, 512));
  }

  private static String expression(int depth, RandomGenerator random) {
    if (depth == DEPTH_MAX || random.nextInt(4) <= depth) return Draws.oneOf(OPERANDS, random);
    return Draws.oneOf(OPERATIONS, random).chars()
        .mapToObj(each -> each == '#' ? expression(depth + 1, random) : Character.toString(each))
        .collect(Collectors.joining());
  }

  private static void evaluate(DecoderInput input) {
    SearchExpression expression = SearchExpression.parse(input.bytes());
    AnnouncedMemory memory = new AnnouncedMemory();
    expression.evaluate(new SearchExpression.Inputs() {
      @Override
      public RowValue property(int number) {
        return switch (expression.properties().get(number)) {
          case "n" -> RowValue.of(86_400.5);
          case "t" -> RowValue.of("Some text");
          case SearchExpression.MATCHED_TERMS -> new RowValue.Items(List.of(RowValue.of("term")));
          default -> null;
        };
      }

      @Override
      public void keep(long bytes) { memory.accept(bytes); }
    });
  }
}
