package io.vertikv.tidb.expression;

import io.vertikv.tidb.json.BinaryJson;
import io.vertikv.tidb.number.MysqlDecimal;
import io.vertikv.tidb.time.MysqlDuration;
import io.vertikv.tidb.time.MysqlTime;

/** How TiDB computes with a type, and the class of its values here. SQL's NULL is null. */
public record ValueKind<T>(Class<T> type) {
  /** Unsigned if its field type says so. */
  public static final ValueKind<Long> INT = new ValueKind<>(Long.class);
  public static final ValueKind<Double> REAL = new ValueKind<>(Double.class);
  public static final ValueKind<MysqlDecimal> DECIMAL = new ValueKind<>(MysqlDecimal.class);
  /** The array is never changed. */
  public static final ValueKind<byte[]> STRING = new ValueKind<>(byte[].class);
  public static final ValueKind<MysqlTime> TIME = new ValueKind<>(MysqlTime.class);
  public static final ValueKind<MysqlDuration> DURATION = new ValueKind<>(MysqlDuration.class);
  public static final ValueKind<BinaryJson> JSON = new ValueKind<>(BinaryJson.class);
  public static final ValueKind<float[]> VECTOR = new ValueKind<>(float[].class);
}
