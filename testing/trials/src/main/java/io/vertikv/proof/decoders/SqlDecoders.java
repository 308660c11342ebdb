package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.pg.CopyLines;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.table.CopyRows;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.text.SqlParser;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.StatementShape;
import io.vertikv.sql.type.BinaryForm;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.TextForm;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The parser of SQL, and the readers of values and of COPY. A value that was read must also be written, as a SELECT would. */
final class SqlDecoders {
  /** The grammar has only queries and changes of rows. */
  private static final List<String> OTHER_STATEMENTS = List.of(
      "begin isolation level serializable, read only; commit and chain",
      "savepoint a; rollback to a; release a", "set local time zone interval '+02:00' hour to minute",
      "set search_path = a, 'b'",
      "lock table a, b in share row exclusive mode nowait",
      "prepare p (int, numeric(5, 2)[]) as select $1; execute p (1, 2)",
      "declare c cursor with hold for select 1; fetch forward 10 from c; move absolute 3 c; close c",
      "copy t (a, b) from stdin with (format csv, header match, delimiter ';', force_null (a), encoding 'latin1') where a > 1",
      "copy (select 1) to stdout csv quote as '\"' force quote *", "listen c; notify c, 'text'",
      "do $$ begin create type t as enum ('a'); exception when duplicate_object then null; end $$",
      "explain (analyze, format text) select E'\\u00e9\\x41\\101', U&'\\0061', $q$a$q$ /* a /* b */ */ -- c",
      "select top 1 a into temp t from b", "create table t (a int primary key, b text default 'x')");
  private static final Vocabulary STATEMENT_WORDS = Vocabulary.of(
      "( ) [ ] , ; . ' \" $$ $1 E'\\ U&' /* */ -- :: ::int - +1 || not and is "
          + "null in between case when then end select from where join on union with as values over array interval cast at into table set",
      LengthForm.DECIMAL);
  private static final Vocabulary VALUE_WORDS = Vocabulary
      .of("{ } [ ] {\"a\": , : \" \\ \\x \\u \\ud800 \\u0000 - + . e 9 0 T Z P BC AM / "
          + "ago year week infinity NaN NULL epoch J UTC Europe/Berlin [1:2]= \303 \0", LengthForm.DECIMAL);
  private static final Vocabulary BINARY_WORDS = Vocabulary.of(
      "\0 \1 \100\0 \300\0 \47\17 \377\377 \377\377\377\377 \0\0\0\0 [ {",
      LengthForm.BIG_ENDIAN);
  private static final List<String> LINE_OPTIONS = List.of("format text", "header match, null 'nil', encoding 'latin1'",
      "format csv",
      "format csv, header, delimiter ';', quote '''', escape '\\', force_null (c0)");
  private static final int COLUMNS_MAX = 4;

  private SqlDecoders() {}

  static TestedDecoder statements() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      String text = random.nextInt(4) == 0 ? Draws.oneOf(OTHER_STATEMENTS, random) : samples.statement(random);
      return new DecoderSample("statement", text.getBytes(UTF_8),
          SqlSamples.inConnection(input -> parse(TextForm.utf8(input.bytes()))));
    }, STATEMENT_WORDS, SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  /** A simple query is first reduced to its shape, which is parsed too. */
  static void parse(String text) {
    StatementShape shape = StatementShape.of(text);
    SqlParser.parse(text, RunningWork::hold);
    if (shape != null) SqlParser.parse(shape.text(), RunningWork::hold);
  }

  static TestedDecoder textValues() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      SqlSamples.Typed sample = samples.value(random);
      return new DecoderSample(sample.type().sqlName(), sample.text().getBytes(UTF_8), SqlSamples.inConnection(
          input -> write(sample.type(), TextForm.read(sample.type(), TextForm.utf8(input.bytes()), SqlSamples.ZONE))))
          .allowing(SqlSamples.extraBytes(List.of(sample)));
    }, VALUE_WORDS, SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  static TestedDecoder binaryValues() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      SqlSamples.Typed sample = samples.value(random);
      return new DecoderSample(sample.type().sqlName(), sample.binary().getBytes(),
          SqlSamples.inConnection(input -> write(sample.type(), BinaryForm.read(sample.type(), input.bytes()))))
          .allowing(SqlSamples.extraBytes(List.of(sample)));
    }, BINARY_WORDS, SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  private static void write(ColumnType type, Object value) {
    BinaryForm.write(type, value, Buffer.buffer(TextForm.write(type, value, SqlSamples.ZONE)));
  }

  static TestedDecoder copyLines() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      String options = Draws.oneOf(LINE_OPTIONS, random);
      CopyFormat format = format(options);
      List<SqlSamples.Typed> row = Draws.some(COLUMNS_MAX, random, () -> samples.value(random));
      String end = Draws.oneOf(List.of("\n", "\r\n", "\r"), random);
      String header = format.header() == CopyFormat.Header.NONE
          ? ""
          : line(columns(row).stream().map(ColumnDefinition::name), format) + end;
      String lines = header + line(row.stream().map(SqlSamples.Typed::text), format) + end
          + line(row.stream().map(each -> random.nextBoolean() ? each.text() : null), format) + end
          + (random.nextBoolean() ? "\\." + end : "");
      return copy(options, lines.getBytes(format.encoding()), row);
    }, Vocabulary.of("\t , ; \n \r \r\n \\ \\. \\.\n \\N \\x \\xff \\0 \\777 \" \"\" ' { nil \357\273\277 \303 \0",
        LengthForm.DECIMAL),
        SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  private static String line(Stream<String> fields, CopyFormat format) {
    return fields.map(field -> CopyLines.field(field, format, false, true))
        .collect(Collectors.joining(String.valueOf(format.delimiter())));
  }

  static TestedDecoder copyBinary() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      List<SqlSamples.Typed> row = Draws.some(COLUMNS_MAX, random, () -> samples.value(random));
      Buffer data = Buffer.buffer(CopyFormat.signature()).appendInt(0).appendInt(0);
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        data.appendShort((short) row.size());
        for (SqlSamples.Typed field : row) appendField(random.nextInt(4) == 0 ? null : field.binary(), data);
      }
      return copy("format binary", data.appendShort((short) -1).getBytes(), row);
    }, BINARY_WORDS, SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  /** As in COPY and in Bind. @param field null for NULL */
  static void appendField(Buffer field, Buffer out) {
    if (field == null) out.appendInt(-1);
    else out.appendInt(field.length()).appendBuffer(field);
  }

  private static CopyFormat format(String options) {
    return ((SqlStatement.Copy) SqlParser.parse("copy t from stdin with (" + options + ")", _ -> {}).getFirst())
        .format();
  }

  private static List<ColumnDefinition> columns(List<SqlSamples.Typed> row) {
    return IntStream.range(0, row.size()).mapToObj(i -> ColumnDefinition.of(i + 1, "c" + i, row.get(i).type()))
        .toList();
  }

  private static DecoderSample copy(String options, byte[] data, List<SqlSamples.Typed> row) {
    CopyFormat format = format(options);
    List<ColumnDefinition> columns = columns(row);
    return new DecoderSample(options + "; " + row.stream().map(each -> each.type().sqlName()).toList(), data,
        SqlSamples.inConnection(input -> {
          Iterator<byte[]> pieces = input.pieces().iterator();
          CopyRows rows = CopyRows.of(() -> pieces.hasNext() ? pieces.next() : null, format, columns, SqlSamples.ZONE);
          while (rows.next() != null) RunningWork.check();
        })).allowing(SqlSamples.extraBytes(row));
  }
}
