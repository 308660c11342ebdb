package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Values in the binary format of PostgreSQL's protocol. */
public final class BinaryForm {
  private static final byte JSONB_VERSION = 1;
  /** A numeric has digits of base 10,000. */
  private static final int GROUP = 4;
  private static final int GROUP_BASE = 10_000;
  private static final short NEGATIVE = 0x4000;
  /** The signs of NaN and of the two infinities. */
  private static final Set<Short> NOT_FINITE = Set.of((short) 0xC000, (short) 0xD000, (short) 0xF000);

  private BinaryForm() {}

  /** @param value not null */
  public static void write(ColumnType type, Object value, Buffer out) {
    if (!type.array()) {
      write(type.element(), value, out);
      return;
    }
    List<?> elements = (List<?>) value;
    out.appendInt(elements.isEmpty() ? 0 : 1).appendInt(elements.stream().anyMatch(Objects::isNull) ? 1 : 0)
        .appendInt(type.item().oid());
    if (!elements.isEmpty()) out.appendInt(elements.size()).appendInt(1);
    for (Object element : elements) writeWithLength(type.item(), element, out);
  }

  private static void writeWithLength(ColumnType type, Object value, Buffer out) {
    int start = out.appendInt(-1).length();
    if (value == null) return;
    ListText.allowBytes(start);
    write(type, value, out);
    out.setInt(start - Integer.BYTES, out.length() - start);
  }

  private static Buffer writeRecord(RecordValue row, Buffer out) {
    out.appendInt(row.fields().size());
    for (int i = 0; i < row.fields().size(); i++) {
      ColumnType type = row.fields().get(i).type();
      writeWithLength(type, row.values().get(i), out.appendInt(type.oid()));
    }
    return out;
  }

  private static Buffer write(PgType type, Object value, Buffer out) {
    return switch (type) {
      case BOOL -> out.appendByte((byte) ((Boolean) value ? 1 : 0));
      case BYTEA -> out.appendBytes((byte[]) value);
      case INT2 -> out.appendShort(((Long) value).shortValue());
      case REGCLASS, REGTYPE, REGPROC, REGPROCEDURE, REGNAMESPACE, REGROLE ->
        out.appendInt((int) ((NamedOid) value).oid());
      case CHAR -> out.appendByte((byte) (value.equals("") ? 0 : ((String) value).charAt(0)));
      case INT2VECTOR, OIDVECTOR -> writeVector(type.single().item().element(), (List<?>) value, out);
      case INT4, OID -> out.appendInt(((Long) value).intValue());
      case INT8 -> out.appendLong((Long) value);
      case FLOAT4 -> out.appendFloat(((Double) value).floatValue());
      case FLOAT8 -> out.appendDouble((Double) value);
      case NUMERIC -> writeNumeric((BigDecimal) value, out);
      case TEXT, VARCHAR, BPCHAR, NAME, JSON, UNKNOWN, VOID, ENUM -> out.appendString(value.toString());
      case JSONB -> out.appendByte(JSONB_VERSION).appendString(value.toString());
      case RECORD -> writeRecord((RecordValue) value, out);
      case DATE -> out.appendInt(Times.days((LocalDate) value));
      case TIME -> out.appendLong(Times.micros((LocalTime) value));
      case TIMESTAMP, TIMESTAMPTZ -> out.appendLong(Times.micros(Times.utc(value)));
      case INTERVAL -> {
        PgInterval span = (PgInterval) value;
        yield out.appendLong(span.micros()).appendInt(span.days()).appendInt(span.months());
      }
      case UUID ->
        out.appendLong(((UUID) value).getMostSignificantBits()).appendLong(((UUID) value).getLeastSignificantBits());
      default -> throw SqlError.unsupported("binary output of the type " + type.sqlName());
    };
  }

  private static Buffer writeVector(PgType type, List<?> items, Buffer out) {
    out.appendInt(1).appendInt(0).appendInt(type.oid()).appendInt(items.size()).appendInt(0);
    for (Object item : items) write(type, item, out.appendInt(type.length()));
    return out;
  }

  private static Buffer writeNumeric(BigDecimal number, Buffer out) {
    int scale = Math.max(0, number.scale());
    int fractionGroups = Math.ceilDiv(scale, GROUP);
    String digits = number.signum() == 0
        ? ""
        : number.abs().setScale(fractionGroups * GROUP).unscaledValue().toString();
    int groups = Math.ceilDiv(digits.length(), GROUP);
    int sent = groups;
    for (int end = digits.length(); digits.startsWith("0000", end - GROUP); end -= GROUP) sent--;
    out.appendShort((short) sent).appendShort((short) (groups == 0 ? 0 : groups - fractionGroups - 1))
        .appendShort(number.signum() < 0 ? NEGATIVE : 0).appendShort((short) scale);
    for (int end = digits.length() - (groups - 1) * GROUP; end <= digits.length()
        - (groups - sent) * GROUP; end += GROUP)
      out.appendShort((short) Integer.parseInt(digits, Math.max(0, end - GROUP), end, 10));
    return out;
  }

  public static Object read(ColumnType type, byte[] bytes) {
    if (type.is(PgType.ENUM)) return type.enumType().read(TextForm.utf8(bytes));
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      Object value = type.array() ? readArray(type.item(), in) : read(type.element(), in);
      if (in.hasRemaining()) throw new IllegalArgumentException();
      return value;
    } catch (BufferUnderflowException cut) {
      throw new SqlError(SqlState.PROTOCOL_VIOLATION, "insufficient data left in message", cut);
    } catch (IllegalArgumentException | DateTimeException malformed) {
      throw new SqlError(SqlState.INVALID_BINARY_REPRESENTATION,
          "incorrect binary data format for type " + type.sqlName(),
          malformed);
    }
  }

  private static List<Object> readArray(ColumnType type, ByteBuffer in) {
    int dimensions = in.getInt();
    if (dimensions < 0) throw new IllegalArgumentException();
    if (dimensions > 1) throw SqlError.unsupported("an array of several dimensions");
    int hasNulls = in.getInt();
    if (hasNulls != 0 && hasNulls != 1) throw new IllegalArgumentException();
    if (in.getInt() != type.oid())
      throw SqlState.DATATYPE_MISMATCH.error("binary data has another element type than " + type.sqlName());
    if (dimensions == 0) return List.of();
    int count = in.getInt();
    ListText.allow(Integer.toUnsignedLong(count));
    if (in.getInt() != 1 && count > 0) throw SqlError.unsupported("an array that does not count from 1");
    return ListText.collect(Stream.generate(in::getInt).limit(count)
        .map(length -> length == -1 ? null : read(type, take(in, length))));
  }

  private static byte[] take(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) throw new IllegalArgumentException();
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static Object read(PgType type, ByteBuffer in) {
    return switch (type) {
      case BOOL -> in.get() != 0;
      case BYTEA -> take(in, in.remaining());
      case INT2 -> Long.valueOf(in.getShort());
      case INT4 -> Long.valueOf(in.getInt());
      case INT8 -> Long.valueOf(in.getLong());
      case FLOAT4 -> Double.valueOf(in.getFloat());
      case FLOAT8 -> Double.valueOf(in.getDouble());
      case NUMERIC -> readNumeric(in);
      case OID -> Long.valueOf(Integer.toUnsignedLong(in.getInt()));
      case CHAR -> ByteText.character(in.get());
      case TEXT, VARCHAR, BPCHAR, NAME, JSON, UNKNOWN, VOID ->
        TextForm.read(type.single(), TextForm.utf8(take(in, in.remaining())), ZoneOffset.UTC);
      case JSONB -> {
        if (in.get() != JSONB_VERSION) throw new IllegalArgumentException();
        yield Jsonb.parse(TextForm.utf8(take(in, in.remaining())));
      }
      case DATE -> Times.date(in.getInt());
      case TIME -> Times.time(in.getLong());
      case TIMESTAMP -> Times.timestamp(in.getLong());
      case TIMESTAMPTZ -> Times.instant(Times.timestamp(in.getLong()), ZoneOffset.UTC);
      case INTERVAL -> {
        long micros = in.getLong();
        int days = in.getInt();
        yield new PgInterval(in.getInt(), days, micros);
      }
      case UUID -> new UUID(in.getLong(), in.getLong());
      default -> throw SqlError.unsupported("binary input of the type " + type.sqlName());
    };
  }

  private static BigDecimal readNumeric(ByteBuffer in) {
    int groups = Short.toUnsignedInt(in.getShort());
    int weight = in.getShort();
    short sign = in.getShort();
    int scale = Short.toUnsignedInt(in.getShort());
    if (NOT_FINITE.contains(sign)) throw NumberRanges.notFinite();
    if ((sign != 0 && sign != NEGATIVE) || scale > NumberRanges.SCALE_MAX) throw new IllegalArgumentException();
    if (in.remaining() < groups * Short.BYTES) throw new BufferUnderflowException();
    int[] values = new int[groups];
    for (int i = 0; i < groups; i++) {
      values[i] = Short.toUnsignedInt(in.getShort());
      if (values[i] >= GROUP_BASE) throw new IllegalArgumentException();
    }
    // Groups beyond the scale would be cut off.
    int kept = Math.clamp(weight + 1L + Math.ceilDiv(scale, GROUP), 0, groups);
    BigInteger digits = joined(values, 0, kept);
    return new BigDecimal(sign == 0 ? digits : digits.negate(), (kept - weight - 1) * GROUP).setScale(scale,
        RoundingMode.DOWN);
  }

  /** The number that these groups spell. It is joined by halves, because group by group would take quadratic time and memory. */
  private static BigInteger joined(int[] groups, int from, int to) {
    if (to - from <= 1) return BigInteger.valueOf(from == to ? 0 : groups[from]);
    RunningWork.check();
    int middle = (from + to) >>> 1;
    return joined(groups, from, middle).multiply(BigInteger.TEN.pow(GROUP * (to - middle)))
        .add(joined(groups, middle, to));
  }
}
