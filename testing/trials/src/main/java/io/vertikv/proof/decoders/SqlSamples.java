package io.vertikv.proof.decoders;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.sql.DiffGrammar;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.type.BinaryForm;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Statements and values from the grammar of {@code trial sql-diff}, and the memory of a connection in which to decode them. */
final class SqlSamples {
  static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
  static final List<Class<? extends Exception>> SQL_ERROR = List.of(SqlError.class);
  static final MemoryBound MEMORY = new MemoryBound(8L * AnnouncedMemory.BYTES_MAX, 1024);
  private static final long NUMERIC_BYTES = 256 << 20;
  /** The grammar has a rule for each of these types. An underscore stands for an array. */
  private static final List<String> TYPES = List.of("bool", "int2", "int4", "int8", "float4", "float8", "numeric",
      "text", "varchar",
      "bpchar", "name", "char", "bytea", "uuid", "oid", "date", "time", "timestamp", "timestamptz", "interval", "json",
      "jsonb", "_int4",
      "_text", "_numeric", "_float8", "_date");

  /** A value with its text. */
  record Typed(ColumnType type, String text, Object value) {
    Buffer binary() {
      Buffer bytes = Buffer.buffer();
      BinaryForm.write(type, value, bytes);
      return bytes;
    }
  }

  private final DiffGrammar grammar = new DiffGrammar(0);

  SqlSamples() throws IOException {}

  String statement(RandomGenerator random) { return grammar.text("statement", random.nextLong()); }

  Typed value(RandomGenerator random) {
    String rule = Draws.oneOf(TYPES, random);
    ColumnType type = new ColumnType(PgType.valueOf(rule.replace("_", "").toUpperCase(Locale.ROOT)),
        rule.startsWith("_"));
    String text = grammar.text(rule, random.nextLong());
    try {
      return new Typed(type, text, TextForm.read(type, text, ZONE));
    } catch (SqlError _) {
      // The grammar also makes texts that are out of range.
      return value(random);
    }
  }

  /** Ten bytes can stand for a valid numeric of 131,072 digits, and BigInteger makes much garbage when it converts one. */
  static long extraBytes(List<Typed> values) {
    return values.stream().anyMatch(each -> each.type().element() == PgType.NUMERIC) ? NUMERIC_BYTES : 0;
  }

  /** A call whose announcements of memory count, as on the thread of a connection. */
  static DecoderSample.Call inConnection(Consumer<DecoderInput> decoder) {
    return input -> RunningWork.run(
        new ConnectionMemory(new SqlMemory(AnnouncedMemory.BYTES_MAX), AnnouncedMemory.BYTES_MAX),
        () -> {}, () -> decoder.accept(input));
  }
}
