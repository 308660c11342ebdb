package io.vertikv.sql.pg;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.text.CopyEncodings;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.TextForm;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The messages of COPY, in both directions. On the connection's thread. */
final class CopyProtocol {
  private static final short END_MARKER = -1;

  private final MessageInbox in;
  private final MessageOutbox out;
  private final SqlSession session;
  private final StatementTurns turns;

  CopyProtocol(MessageInbox in, MessageOutbox out, SqlSession session, StatementTurns turns) {
    this.in = in;
    this.out = out;
    this.session = session;
    this.turns = turns;
  }

  /** Returns the number of rows. @param last see {@link SqlSession#run} */
  long run(SqlStatement.Copy copy, boolean last) {
    return copy.rows() == null ? session.copyIn(copy, columns -> beginCopyIn(copy, columns)) : copyOut(copy, last);
  }

  private void announce(char type, CopyFormat format, int columns) {
    int code = format.isBinary() ? 1 : 0;
    out.send(type, body -> {
      body.appendByte((byte) code).appendShort((short) columns);
      for (int i = 0; i < columns; i++) body.appendShort((short) code);
    });
  }

  private Supplier<byte[]> beginCopyIn(SqlStatement.Copy copy, int columns) {
    announce('G', copy.format(), columns);
    out.flush();
    return () -> {
      PgMessage message = in.take();
      turns.received(message);
      return switch (message.type()) {
        case 'd' -> message.bytes(message.size());
        case 'H', 'S' -> new byte[0];
        case 'c' -> null;
        case 'f' -> throw SqlState.QUERY_CANCELED.error("COPY from stdin failed: " + message.string());
        default -> throw new ConnectionEnded(
            PgMessage.violation("unexpected message type " + (int) message.type() + " during COPY"));
      };
    };
  }

  private long copyOut(SqlStatement.Copy copy, boolean last) {
    CopyFormat format = copy.format();
    // A change that is alone in its transaction commits before its rows are sent, so errors must be found first.
    if (copy.rows().changes()) copied(copy, session.describe(copy.rows(), Preparation.withoutTypes()).columns());
    boolean mayFailLater = copy.rows().changes() && !format.encoding().equals(UTF_8);
    StatementResult result = session.run(copy.rows(), BoundParameters.NONE, last && !mayFailLater);
    try {
      int[] positions = copied(copy, result.columns());
      List<ResultColumn> columns = Arrays.stream(positions).mapToObj(result.columns()::get).toList();
      Supplier<Object[]> rows = () -> {
        turns.pace();
        Object[] row = result.next();
        return row == null || row.length == positions.length
            ? row
            : Arrays.stream(positions).mapToObj(position -> row[position]).toArray();
      };
      announce('H', format, columns.size());
      long count = format.isBinary() ? sendBinary(rows, columns) : sendLines(rows, columns, format);
      out.send('c');
      return count;
    } finally {
      result.discard();
    }
  }

  /** The positions of the columns that are copied out. The copy of a table has no generated columns, so that it can be loaded again. */
  private static int[] copied(SqlStatement.Copy copy, List<ResultColumn> columns) {
    if (columns == null) throw SqlState.FEATURE_NOT_SUPPORTED.error("COPY query must have a RETURNING clause");
    List<String> quoted = copy.format().forced().quoted();
    for (ResultColumn column : copy.table() == null ? List.<ResultColumn>of() : columns) {
      if (column.origin().number() <= 0) throw undefined(column.name());
      if (column.origin().isGenerated() && (!copy.columns().isEmpty() || quoted.contains(column.name())))
        throw SqlState.INVALID_COLUMN_REFERENCE.error("column \"" + column.name() + "\" is a generated column");
    }
    for (String name : quoted) {
      if (columns.stream().anyMatch(column -> column.name().equals(name))) continue;
      throw copy.columns().isEmpty()
          ? undefined(name)
          : SqlState.INVALID_COLUMN_REFERENCE.error("FORCE_QUOTE column \"" + name + "\" not referenced by COPY");
    }
    return IntStream.range(0, columns.size())
        .filter(position -> copy.table() == null || !columns.get(position).origin().isGenerated()).toArray();
  }

  private static SqlError undefined(String column) {
    return SqlState.UNDEFINED_COLUMN.error("column \"" + column + "\" does not exist");
  }

  /** The header shares a message with what follows it, as in PostgreSQL. Npgsql relies on that. */
  private long sendBinary(Supplier<Object[]> rows, List<ResultColumn> columns) {
    for (long count = 0;; count++) {
      Object[] row = rows.get();
      boolean isFirst = count == 0;
      out.send('d', body -> {
        // The header has no flags and no extension.
        if (isFirst) body.appendBytes(CopyFormat.signature()).appendInt(0).appendInt(0);
        if (row == null) body.appendShort(END_MARKER);
        else out.appendRow(body, row, columns, Formats.BINARY, session.settings().style());
      });
      if (row == null) return count;
    }
  }

  private long sendLines(Supplier<Object[]> rows, List<ResultColumn> columns, CopyFormat format) {
    List<String> names = columns.stream().map(ResultColumn::name).toList();
    BitSet quoted = new BitSet();
    if (format.header() != CopyFormat.Header.NONE) sendLine(names.toArray(), _ -> PgType.TEXT.single(), format, quoted);
    if (format.forced().quotesAll()) quoted.set(0, names.size());
    for (String name : format.forced().quoted()) quoted.set(names.indexOf(name));
    long count = 0;
    for (Object[] row; (row = rows.get()) != null; count++) sendLine(row, i -> columns.get(i).type(), format, quoted);
    return count;
  }

  private void sendLine(Object[] row, IntFunction<ColumnType> types, CopyFormat format, BitSet quoted) {
    out.send('d', body -> {
      for (int i = 0; i < row.length; i++) {
        out.makeRoom(row[i]);
        if (i > 0) body.appendByte((byte) format.delimiter());
        String text = row[i] == null ? null : TextForm.write(types.apply(i), row[i], session.settings().style());
        body.appendBytes(
            CopyEncodings.encode(CopyLines.field(text, format, quoted.get(i), row.length == 1), format.encoding()));
      }
      body.appendByte((byte) '\n');
    });
  }
}
