package io.vertikv.sql.pg;

import java.util.ArrayList;
import java.util.List;

/** Which values are binary, as Bind says it: none, one code for all, or a code for each. */
record Formats(List<Boolean> binary) {
  static final Formats TEXT = new Formats(List.of());
  static final Formats BINARY = new Formats(List.of(true));

  static Formats read(PgMessage in) {
    List<Boolean> binary = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      int code = in.count();
      if (code > 1) throw PgMessage.violation("unsupported format code: " + code);
      binary.add(code == 1);
    }
    return new Formats(binary);
  }

  void requireFor(int values) {
    if (binary.size() > 1 && binary.size() != values)
      throw PgMessage.violation("bind message has " + binary.size() + " formats for " + values + " values");
  }

  boolean isBinary(int index) { return !binary.isEmpty() && binary.get(binary.size() == 1 ? 0 : index); }
}
