package io.vertikv.search.aggregate;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a cursor between two reads. Immutable. It holds the rest of a whole result, or else knows how to ask for the next page.
 *
 * @param command   the FT.AGGREGATE; null for a whole result
 * @param unread    of a whole result
 * @param heapBytes does not shrink as rows are read, since {@code unread} is a view of all of them
 */
record AggregateCursor(Owner owner, CursorRows.Source source, Args command, long total, List<RespReply> unread,
    long rowsLeft, Bytes lastKey, long heapBytes) {
  private static final int OVERHEAD_BYTES = 1024;

  /** @param db the number that SELECT chose. @param index as the client named it */
  record Owner(String user, int db, String index) {}

  /** The cursor behind the first page of these rows. */
  static AggregateCursor open(Owner owner, Args command, CursorRows first) {
    boolean asks = first.rowsLeft() > 0;
    List<RespReply> unread = first.rows().subList(Math.min(first.source().pageRows(), first.rows().size()),
        first.rows().size());
    long commandBytes = asks ? 2 * command.totalBytes() + (long) Long.BYTES * command.count() : 0;
    return new AggregateCursor(owner, first.source(), asks ? command.compact() : null, first.total(),
        asks ? List.of() : unread, first.rowsLeft(), first.lastKey(),
        OVERHEAD_BYTES + first.heapBytes() + commandBytes);
  }

  boolean belongsTo(Owner asker) {
    return asker.user.equals(owner.user) && asker.db == owner.db
        && (asker.index.equals(owner.index) || asker.index.equals(source.indexName()));
  }

  boolean isAtEnd() { return unread.isEmpty() && rowsLeft == 0; }

  /** As in Redis, the COUNT of a read holds for the later ones too. */
  AggregateCursor withPageRows(int count) {
    return new AggregateCursor(owner,
        new CursorRows.Source(source.indexId(), source.indexName(), count, source.idleMillis()),
        command, total, unread, rowsLeft, lastKey, heapBytes);
  }

  List<RespReply> heldPage() { return unread.subList(0, Math.min(source.pageRows(), unread.size())); }

  AggregateCursor behindHeldPage() {
    return new AggregateCursor(owner, source, null, total, unread.subList(heldPage().size(), unread.size()), 0, lastKey,
        heapBytes);
  }

  /** The query for the next page. It names the index itself, since an alias may have moved. */
  Args nextQuery() {
    List<byte[]> words = new ArrayList<>();
    for (int i = 0; i < command.count(); i++)
      words.add(i == 1 ? Bytes.utf8(source.indexName()).array() : command.bytes(i));
    words.addAll(List.of(Bytes.utf8(AggregateOptions.PAGE).array(), lastKey.array(),
        Numbers.text(Math.min(source.pageRows(), rowsLeft))));
    return Args.of(command.db(), words.toArray(byte[][]::new));
  }

  AggregateCursor behind(CursorRows page) {
    return new AggregateCursor(owner, source, command, total, unread,
        page.rowsLeft() == 0 ? 0 : rowsLeft - page.rows().size(), page.lastKey(), heapBytes);
  }
}
