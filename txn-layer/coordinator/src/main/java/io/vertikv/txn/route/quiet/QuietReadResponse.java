package io.vertikv.txn.route.quiet;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.action.QuietRows;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer to a {@link QuietReadRequest}. It leaves out the parts that the store could not read.
 *
 * <pre>
 * version u8 = 1 | count varint | (index varint | clock ms u64 | quiet ns varint | row*)*
 * row, one for each key of the part: commit_ts u64 | present u8 | [value sized]
 * </pre>
 *
 * @param parts in the order of the request
 */
public record QuietReadResponse(List<Part> parts) {
  static final QuietReadResponse NOTHING = new QuietReadResponse(List.of());
  private static final int VERSION = 1;

  /** @param index of the part in the request */
  public record Part(int index, QuietRows found) {}

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(parts.size());
    for (Part part : parts) {
      out.varint(part.index).u64(part.found.clockMillis()).varint(part.found.quietNanos());
      for (QuietRows.Row row : part.found.rows()) {
        out.u64(row.commitTs()).u8(row.value() == null ? 0 : 1);
        if (row.value() != null) out.sized(row.value());
      }
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no answer to that request */
  public static QuietReadResponse decode(byte[] payload, QuietReadRequest request) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "the rows of quiet regions");
    List<Part> parts = new ArrayList<>();
    long last = -1;
    for (int left = in.count(); left > 0; left--) {
      long index = in.varint();
      if (index <= last || index >= request.parts().size()) throw new MalformedBytes("the rows of part " + index);
      last = index;
      int keys = request.parts().get((int) index).keys().size();
      parts.add(new Part((int) index, new QuietRows(in.u64(), in.varint(), in.list(keys, QuietReadResponse::row))));
    }
    in.expectEnd();
    return new QuietReadResponse(parts);
  }

  private static QuietRows.Row row(ByteReader in) {
    long commitTs = in.u64();
    return new QuietRows.Row(in.u8() == 0 ? null : in.sized(), commitTs);
  }
}
