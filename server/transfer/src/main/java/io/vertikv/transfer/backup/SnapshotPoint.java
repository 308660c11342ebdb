package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.util.List;

/**
 * All that a process needs to read a {@link BackupSnapshot}, also one that another process has begun.
 *
 * <pre>
 * lease sized | ts u64 | role sized | restore sized | timeline sized | count + 1 varint, 0: null | stored database varint*
 * </pre>
 *
 * @param databases for SNAPSHOT SCAN-KEPT; null: the lease does not keep the changes
 */
public record SnapshotPoint(String lease, CopyState.WholeMoment moment, String timeline, List<Long> databases) {
  /** @param next the cursor of the next page; null: this is the last one. @param partial see {@link BackupSnapshot#isPartial} */
  public record Page(PastReader.Commit keys, String next, boolean partial) {}

  public long ts() { return moment.ts(); }

  /** Where the changes go on. */
  TimelinePosition position() {
    return new TimelinePosition(ts(), timeline);
  }

  public Page read(ClusterLink link, String cursor) throws IOException {
    List<RespReply> page = databases == null
        ? PastReader.scan(link, "SCAN", ts(), cursor)
        : PastReader.scan(link, "SCAN-KEPT", ts(), cursor, lease, databases);
    return new Page(new PastReader.Commit(ts(), ReplyParts.commands(page.get(1))),
        page.getFirst() instanceof RespReply.Nil ? null : ReplyParts.text(page.getFirst()),
        databases != null && ReplyParts.integer(page.getLast()) != 0);
  }

  /** Reads all pages of a cursor. True: one of them was partial. */
  boolean scan(ClusterLink link, String first, PastReader.Sink each) throws IOException {
    boolean partial = false;
    for (String cursor = first; cursor != null;) {
      Page page = read(link, cursor);
      cursor = page.next;
      partial |= page.partial;
      each.accept(page.keys);
    }
    return partial;
  }

  public void writeTo(ByteWriter out) {
    out.text(lease).u64(ts()).text(moment.state().role()).text(moment.state().restore()).text(timeline);
    out.varint(databases == null ? 0 : databases.size() + 1L);
    if (databases != null) databases.forEach(out::varint);
  }

  public static SnapshotPoint readFrom(ByteReader in) {
    String lease = in.text();
    CopyState.WholeMoment moment = new CopyState.WholeMoment(in.u64(), new CopyState(in.text(), in.text()));
    String timeline = in.text();
    int count = (int) in.varint() - 1;
    return new SnapshotPoint(lease, moment, timeline, count < 0 ? null : in.list(count, ByteReader::varint));
  }
}
