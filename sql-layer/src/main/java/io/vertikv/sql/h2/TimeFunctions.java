package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.setting.SessionSettings;
import java.time.LocalDateTime;
import org.h2.util.JSR310Utils;
import org.h2.value.Value;
import org.h2.value.ValueNull;

/** SQL functions on times. H2 calls each public method under its name with underscores. */
public final class TimeFunctions {
  private TimeFunctions() {}

  /** AT TIME ZONE. H2's own keeps the instant. A function has one result type, so the other direction is refused. */
  public static LocalDateTime timezone(String zone, Value time) {
    if (zone == null || time == ValueNull.INSTANCE) return null;
    if (time.getValueType() != Value.TIMESTAMP_TZ) throw SqlError.unsupported("AT TIME ZONE on a time without a zone");
    return LocalDateTime.ofInstant(JSR310Utils.valueToInstant(time, null), SessionSettings.zoneNamed(zone));
  }
}
