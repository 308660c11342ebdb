package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.generic.KeyspaceCommands.Scan;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyScan;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.fanout.FanOut;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of SCAN: goes on from region to region until COUNT keys are on it, so that few keys in many regions, or many regions
 * without any, are walked with few questions.
 *
 * <p>The cursor for the next page is the place of the last region's end. Where a region ends within a place, that cursor would
 * lead back to the beginning of it and show keys twice, so the next region finishes the place first, whatever COUNT says.
 *
 * <p>As many regions are asked ahead as the page has passed, so the round trips grow with the logarithm of the regions. A region is asked
 * again in its turn if it has shown too many keys for the page, or has stopped before the page was full.
 */
final class ScanPage extends Shares {
  /** Of one page; the connection waits for them. */
  static final int REGIONS_MAX = 1024;
  private static final int REPLY_BYTES_ENOUGH = 1 << 20;

  private final Args command;
  private final Scan scan;
  private final KeyRange database;
  private final boolean beyond;
  private final List<RespReply> shown = new ArrayList<>();
  private int regions;
  private long bytes;
  private RespReply nextCursor;

  /** @param db the stored one */
  ScanPage(Args args, Scan scan, int db) {
    super(args, scan.cursor() == 0 || !KeyScan.isPlace(scan.cursor())
        ? RedisKeys.database(db)
        : new KeyRange(KeyScan.startOf(db, scan.cursor()), RedisKeys.database(db).end()));
    this.command = args;
    this.scan = scan;
    this.database = RedisKeys.database(db);
    this.beyond = !KeyScan.isPlace(scan.cursor());
  }

  @Override
  boolean take(RespReply share, byte[] end) {
    regions++;
    List<RespReply> page = ((RespReply.Array) share).items();
    for (RespReply name : ((RespReply.Array) page.getLast()).items()) {
      shown.add(name);
      bytes += ((RespReply.Bulk) name).length();
    }
    RespReply.Bulk cursor = (RespReply.Bulk) page.getFirst();
    if (!endsRegion(cursor) || beyond || FanOut.reaches(end, database.end())) return endPage(cursor);
    long place = KeyScan.placeOf(end);
    long more = more();
    // Cursor 0 would say that this was all.
    if (more == 0 && KeyScan.beginsPlace(end) && place > 0) return endPage(RespReply.bulk(Long.toString(place)));
    args = from(place, Math.max(1, more));
    return true;
  }

  @Override
  RespReply reply() { return RespReply.array(nextCursor, RespReply.array(shown)); }

  private static boolean endsRegion(RespReply.Bulk cursor) {
    return cursor.length() == 1 && cursor.array()[cursor.offset()] == '0';
  }

  @Override
  int window(int taken) { return Math.clamp(batchWindow(taken), 1, super.window(taken)); }

  @Override
  int batchWindow(int taken) { return more() == 0 ? 0 : Math.min(taken, REGIONS_MAX - taken); }

  /** Each region ahead gets only a share of COUNT, since the page may end before any of them. */
  @Override
  Args argsAhead(byte[] from) { return from(KeyScan.placeOf(from), Math.clamp(more(), 1, shareOfCount())); }

  @Override
  boolean acceptsAhead(RespReply share) {
    if (!(share instanceof RespReply.Array(List<RespReply> page))) return true;
    int names = ((RespReply.Array) page.getLast()).items().size();
    long wanted = Math.max(1, scan.count() - shown.size());
    return names == wanted || names < wanted && (scan.filtered() || endsRegion((RespReply.Bulk) page.getFirst()));
  }

  /**
   * How many keys the next region may look at. Of those that a filter keeps off the page nobody knows how many they were. So each
   * region may look at less than the one before: 2/2, 2/3, 2/4 of COUNT and so on. With the regions ahead, that is at most some
   * thirty times COUNT for all.
   */
  private long more() {
    if (regions >= REGIONS_MAX || bytes > REPLY_BYTES_ENOUGH) return 0;
    long left = Math.max(0, scan.count() - shown.size());
    return scan.filtered() ? Math.min(left, shareOfCount()) : left;
  }

  private long shareOfCount() { return Math.ceilDiv(2 * scan.count(), regions + 1); }

  private boolean endPage(RespReply cursor) {
    nextCursor = cursor;
    return false;
  }

  /** The same command from there on; the last COUNT is the one that holds. */
  private Args from(long place, long count) {
    byte[][] all = new byte[command.count() + 2][];
    for (int i = 0; i < command.count(); i++) all[i] = command.bytes(i);
    all[1] = ascii(Long.toString(place));
    all[command.count()] = ascii("COUNT");
    all[command.count() + 1] = ascii(Long.toString(count));
    return Args.of(command.db(), all);
  }

  private static byte[] ascii(String text) { return text.getBytes(StandardCharsets.US_ASCII); }
}
