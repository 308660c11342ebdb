package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.proof.sql.DiffGrammar;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.TextForm;
import java.io.IOException;
import java.util.List;

/** The parsers that run only when a statement does: of the clauses of definitions, and of the patterns that functions take. */
final class SqlSessionDecoders {
  private static final MemoryBound MEMORY = new MemoryBound(32L * AnnouncedMemory.BYTES_MAX, 4096);
  private static final int DEFINITION_BYTES_MAX = 2 << 10;
  private static final List<String> USES = List.of("insert into t default values", "insert into n default values",
      "select * from v", "select pg_get_constraintdef(oid) from pg_constraint", "select indexdef from pg_indexes");

  /** @param query has a question mark in the place of the pattern @param rule of the grammar */
  private record PatternUse(String query, String rule) {}

  private static final List<PatternUse> PATTERN_USES = List.of(
      new PatternUse("select regexp_replace('abc aab é1', ?, '\\&', 'g')", "whole regex"),
      new PatternUse("select regexp_replace('abc', '(a)(b)', ?)", "replacement sample"),
      new PatternUse("select 'abc aab é1' similar to ?", "similar"),
      new PatternUse("select 'abc aab é1' ilike ?", "wildcards"),
      new PatternUse("select format(?, 'a', 2, 'b')", "format sample"),
      new PatternUse("select to_char(timestamptz '2027-01-02 03:04:05+02', ?)", "time template sample"),
      new PatternUse("select to_timestamp('2027-01-02 03:04:05', ?)", "time input sample"),
      new PatternUse("select to_timestamp(?, 'YYYY-MM-DD HH24:MI:SS')", "time text sample"),
      new PatternUse("select to_char(-1234.5, ?)", "number template sample"));

  private SqlSessionDecoders() {}

  /** After an accepted definition, another session loads the stored catalog and uses it. */
  static TestedDecoder definitions() throws IOException {
    DiffGrammar grammar = DiffGrammar.withDefinitions();
    ScratchStorage schema = new ScratchStorage();
    ScratchSession setUp = new ScratchSession(schema);
    for (String statement : grammar.text("schema of definitions", 0).split(";", -1)) setUp.run(statement);
    return new TestedDecoder(
        random -> definition(grammar.text("definition", random.nextLong()), schema),
        Vocabulary.of(
            "( ) () [] , . ' \" \"\" $$ $1 - :: a t p v s pg_temp. pg_catalog. not null default check unique primary key "
                + "references constraint on as to if exists with using like all only column add drop set cascade",
            LengthForm.DECIMAL),
        SqlSamples.SQL_ERROR, MEMORY);
  }

  /** Each clause copies the table's definition and looks for a free name, which is quadratic. So inputs are cut, and get room for that. */
  private static DecoderSample definition(String text, ScratchStorage schema) {
    return new DecoderSample("definition", text.getBytes(UTF_8), input -> {
      ScratchStorage storage = new ScratchStorage(schema);
      new ScratchSession(storage).run(TextForm.utf8(input.bytes()));
      use(new ScratchSession(storage));
    }).quadratic(DEFINITION_BYTES_MAX, 24);
  }

  private static void use(ScratchSession session) {
    for (String statement : USES) {
      try {
        session.run(statement);
      } catch (SqlError refusal) {
        // The definition may have dropped a table or added a constraint. It must not have harmed the catalog.
        if (statement.contains(" pg_"))
          throw new IllegalStateException(statement + " fails after the definition: " + refusal.getMessage(), refusal);
      }
    }
  }

  static TestedDecoder patterns() throws IOException {
    DiffGrammar grammar = DiffGrammar.withDefinitions();
    return new TestedDecoder(random -> {
      PatternUse use = Draws.oneOf(PATTERN_USES, random);
      return new DecoderSample(use.query(), grammar.text(use.rule(), random.nextLong()).getBytes(UTF_8),
          input -> new ScratchSession(new ScratchStorage())
              .run(use.query().replace("?", "'" + TextForm.utf8(input.bytes()).replace("'", "''") + "'")));
    }, Vocabulary.of(
        "( ) (?: (?= (?<= (?i) [ ] [^ [[: :]] { } {1,255} , | * + ? ^ $ \\ \\1 \\x \\u \\U % %1$ %* _ #\" \" FM TH 9 0 . "
            + "V EEEE RN Y J",
        LengthForm.DECIMAL), SqlSamples.SQL_ERROR, MEMORY);
  }
}
