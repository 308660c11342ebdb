package io.vertikv.resp.change;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;

/** Reads a region's share of a commit that is too large for one reply. Runs as of the commit's timestamp. */
public sealed interface CommitTask extends RegionTask {
  /** Answers the number of commands, the bytes of all records, and a {@link ChangeRecord} of the staged values alone. */
  record Measure(long ts, KeyShare share) implements CommitTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      List<StagedChange> staged = new ArrayList<>();
      long[] commands = {0};
      long bytes = 0;
      try (Cursor log = tx.region().changes(ChangePosition.before(from), ts - 1)) {
        while (log.next()) {
          byte[] record = ChangeRecord.partOf(log.value(), share);
          if (record == null) continue;
          bytes += record.length;
          ChangeRecord.read(record, staged::add, _ -> commands[0]++);
        }
      }
      return RespReply.array(RespReply.integer(commands[0]), RespReply.integer(bytes),
          RespReply.bulk(ChangeRecord.of(staged)));
    }

    @Override
    public void writeTo(ByteWriter out) {
      if (share.isAll()) out.u8(9).u64(ts);
      else share.writeTo(out.u8(16).u64(ts));
    }
  }

  /** Answers records of about so many bytes, and then the text of the next cursor, or nil at the region's end. */
  record Page(CommitCursor cursor, long bytesMax, KeyShare share) implements CommitTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      List<RespReply> found = new ArrayList<>();
      RespReply next = RespReply.NIL;
      try (Cursor log = tx.region().changes(cursor.position(), cursor.ts() - 1)) {
        boolean more = log.next();
        boolean same = more && CommitCursor.at(log).withStaged(cursor.staged()).text().equals(cursor.text());
        if (cursor.position().rest().length > 0 && !same) throw CommitCursor.OTHER_FORM;
        for (long bytes = 0; more && bytes < bytesMax; more = log.next()) {
          byte[] record = log.value();
          byte[] kept = ChangeRecord.partOf(record, share);
          if (kept != null) found.add(RespReply.bulk(kept));
          bytes += record.length;
        }
        if (more) next = RespReply.bulk(CommitCursor.at(log).text());
      }
      found.add(next);
      return RespReply.array(found);
    }

    @Override
    public void writeTo(ByteWriter out) {
      cursor.writeTo(out.u8(share.isAll() ? 10 : 17)).varint(bytesMax);
      if (!share.isAll()) share.writeTo(out);
    }
  }
}
