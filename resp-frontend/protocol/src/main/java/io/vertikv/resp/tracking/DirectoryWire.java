package io.vertikv.resp.tracking;

import io.vertikv.resp.tracking.KeyDirectory.EarlierChange;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * The requests to a {@link KeyDirectory}, from {@link io.vertikv.store.version.Feature#KEY_DIRECTORIES} on.
 *
 * <pre>
 * request   kind u8 = 47 | version u8 = 1 | what u8 | ...
 *   1 SUBSCRIBE   count varint | name sized*
 *   2 REPORT      count varint | (count varint | notified store u64* | change, of form 1 or 4 of {@link TrackingWire})*
 * answer    version u8 = 1 | count varint | (index of a subscribed name varint | nanoseconds since it has changed varint)*
 * </pre>
 */
final class DirectoryWire {
  private static final int VERSION = 1;
  private static final int SUBSCRIBE = 1;
  private static final int REPORT = 2;
  private static final String SUBJECT = "a message of a key directory";

  sealed interface Body permits Subscribe, Report {}

  record Subscribe(List<Bytes> names) implements Body {}

  record Report(List<ReportedChange> changes) implements Body {}

  private DirectoryWire() {}

  private static ByteWriter begin(int what) {
    return new ByteWriter().u8(RequestKind.KEY_DIRECTORY.code()).u8(VERSION).u8(what);
  }

  static byte[] subscribe(List<Bytes> names) {
    ByteWriter out = begin(SUBSCRIBE);
    TrackingWire.writeNames(out, names);
    return out.toByteArray();
  }

  /** @param self the store that has made the changes */
  static byte[] report(List<ReportedChange> reports, long self) {
    ByteWriter out = begin(REPORT).varint(reports.size());
    for (ReportedChange report : reports) {
      out.varint(report.notified().size());
      for (long store : report.notified()) out.u64(store);
      TrackingWire.writeInvalidation(out, report.change(), self);
    }
    return out.toByteArray();
  }

  /** @param self the store that reads the request */
  static Body read(byte[] payload, long self) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    in.expectVersion(VERSION, SUBJECT);
    int what = in.u8();
    Body body = switch (what) {
      case SUBSCRIBE -> new Subscribe(TrackingWire.readNames(in));
      case REPORT -> new Report(in.list(in.count(), item -> readReport(item, self)));
      default -> throw new MalformedBytes("unknown kind of request to a key directory: " + what);
    };
    in.expectEnd();
    return body;
  }

  private static ReportedChange readReport(ByteReader in, long self) {
    List<Long> notified = in.list(in.count(), ByteReader::u64);
    if (TrackingWire.readInvalidation(in, self) instanceof ChangedKeys change && !change.isAll())
      return new ReportedChange(change, notified);
    throw new MalformedBytes("a report to a key directory names no keys");
  }

  static byte[] answer(List<EarlierChange> changes) {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(changes.size());
    for (EarlierChange change : changes) out.varint(change.index()).varint(change.ageNanos());
    return out.toByteArray();
  }

  /** @param names how many the subscription had */
  static List<EarlierChange> earlierChanges(byte[] answer, int names) {
    ByteReader in = new ByteReader(answer);
    in.expectVersion(VERSION, SUBJECT);
    List<EarlierChange> changes = in.list(in.count(), item -> {
      long index = item.varint();
      if (index < 0 || index >= names)
        throw new MalformedBytes("a key directory has answered for name " + index + " of " + names);
      return new EarlierChange((int) index, item.varint());
    });
    in.expectEnd();
    return changes;
  }
}
