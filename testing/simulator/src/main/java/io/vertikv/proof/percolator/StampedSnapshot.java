package io.vertikv.proof.percolator;

import io.vertikv.proof.check.stamped.StampedRead;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tidb.analyze.PairChecksum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** One read of some keys at a timestamp. */
public final class StampedSnapshot {
  private static final int RESOLVED_LOCKS = 13;
  private static final int COMMITTED_LOCKS = 22;
  private static final int PAIRS = 2;
  private static final int KEY = 2;
  private static final int VALUE = 3;
  private static final int CHECKSUM_REQUEST = 105;
  private static final int COVERED_RANGE = 5;

  private final ClientLife client;
  private final long ts;
  private final Consumer<List<StampedRead>> done;
  private final List<StampedRead> reads = new ArrayList<>();
  /** The start timestamps of locks that need not block, each with its field of the context. */
  private final Map<Long, Integer> passable = new TreeMap<>();
  private boolean resolved;

  /** @param done gets a read for each key, except those that were refused as older than the safe point */
  public StampedSnapshot(ClientLife client, long ts, Consumer<List<StampedRead>> done) {
    this.client = client;
    this.ts = ts;
    this.done = done;
  }

  /** The timestamp is resolved, so a lock that stops the read is a violation. */
  void expectNoLocks() {
    resolved = true;
  }

  /** With single gets or batches. */
  public void get(List<String> keys) {
    KeyedCall call = client.oneIn(2)
        ? call(KvRpc.GET, part -> new ProtoWriter().text(2, part.keys.getFirst()).number(3, ts), part -> {
          boolean absent = part.response.flag(4);
          reads.add(new StampedRead(part.keys.getFirst(), ts, absent ? null : part.response.text(VALUE)));
          part.finish();
        }).inRequestsOf(1)
        : call(KvRpc.BATCH_GET, part -> new ProtoWriter().byteStrings(2, part.keyBytes()).number(3, ts), part -> {
          add(part.keys, part.response);
          part.finish();
        });
    call.send(keys, () -> done.accept(reads));
  }

  /** @param keys all that may exist in a range, in the order of the scan */
  public void scan(List<String> keys, boolean backward) {
    if (keys.isEmpty()) {
      done.accept(reads);
      return;
    }
    int limit = 1 + client.world().random().nextInt(keys.size() + 1);
    String from = backward ? keys.getFirst() + '\0' : keys.getFirst();
    String to = backward ? keys.getLast() : keys.getLast() + '\0';
    call(KvRpc.SCAN, _ -> new ProtoWriter().text(2, from).number(3, limit).number(4, ts).flag(6, backward).text(7, to),
        part -> {
          List<String> found = part.response.messages(PAIRS, pair -> pair.text(KEY));
          // A short page means the end of the region.
          List<String> covered = found.size() < limit
              ? keys.stream().filter(part.region::contains).toList()
              : keys.subList(0, keys.indexOf(found.get(limit - 1)) + 1);
          if (!found.equals(covered.stream().filter(found::contains).toList())) {
            client.world().violation()
                .accept("a scan for " + limit + " of " + keys + " in " + part.region + " found " + found);
            return;
          }
          add(covered, part.response);
          scan(keys.subList(covered.size(), keys.size()), backward);
        }).send(keys.subList(0, 1), () -> done.accept(reads));
  }

  /**
   * Asks the coprocessor for checksums. Each must be that of the values that are read afterwards. Like TiDB's releases, the client
   * looks at the covered range only if it has sent a paging size.
   *
   * @param keys all that may exist in a range, ascending
   */
  public void checksum(List<String> keys) {
    if (keys.isEmpty()) {
      done.accept(reads);
      return;
    }
    int keysMax = 1 + client.world().random().nextInt(keys.size());
    int pagingSize = keysMax % 3 == 1 ? 0 : keysMax;
    call(KvRpc.COPROCESSOR, part -> {
      String last = keys.stream().filter(part.region::contains).toList().getLast();
      return new ProtoWriter().number(2, CHECKSUM_REQUEST).number(7, ts).number(10, pagingSize).number(16, keysMax)
          .message(4, new ProtoWriter().text(1, keys.getFirst()).text(2, last + '\0'));
    }, part -> {
      String end = pagingSize == 0 ? "" : part.response.message(COVERED_RANGE).text(2);
      List<String> covered = keys.stream()
          .filter(key -> part.region.contains(key) && (end.isEmpty() || key.compareTo(end) < 0)).toList();
      new StampedSnapshot(client, ts, found -> {
        if (found.size() == covered.size()) compare(part.response.bytes(2), found);
        reads.addAll(found);
        checksum(keys.subList(covered.size(), keys.size()));
      }).get(covered);
    }).send(keys.subList(0, 1), () -> done.accept(reads));
  }

  private void compare(byte[] checksum, List<StampedRead> found) {
    PairChecksum expected = new PairChecksum();
    for (StampedRead read : found)
      if (read.value() != null)
        expected.add(Bytes.utf8(read.key()).array(), Span.whole(Bytes.utf8(read.value()).array()));
    client.note("checks a page of the coprocessor");
    if (!Arrays.equals(checksum, expected.toResponse(1).toByteArray()))
      client.world().violation().accept("the coprocessor's checksum is not that of " + found);
  }

  private void add(List<String> keys, ProtoMessage response) {
    Map<String, String> values = new HashMap<>();
    for (ProtoMessage pair : response.messages(PAIRS, each -> each)) values.put(pair.text(KEY), pair.text(VALUE));
    for (String key : keys) reads.add(new StampedRead(key, ts, values.get(key)));
  }

  private KeyedCall call(KvRpc method, Function<KeyedCall.Part, ProtoWriter> request, Consumer<KeyedCall.Part> read) {
    return new KeyedCall(client, method, part -> {
      passable.forEach((startTs, field) -> part.context.item(field, startTs));
      return request.apply(part);
    }, part -> {
      if (part.error == null) read.accept(part);
      else if (part.error.is(KvError.LOCKED)) pass(part);
      else if (part.error.isTooOld()) part.finish();
      else part.reject();
    });
  }

  private void pass(KeyedCall.Part part) {
    if (resolved) {
      client.world().violation().accept("a read at the resolved timestamp " + ts + " has met " + part.error.lock());
      return;
    }
    LockResolution.begin(client, part, ts, commitTs -> {
      if (commitTs == LockResolution.PUSHED) client.note("pushes a commit behind its read");
      boolean visible = commitTs != LockResolution.ROLLED_BACK && commitTs <= ts;
      if (commitTs != LockResolution.UNDECIDED)
        passable.put(part.error.lock().startTs(), visible ? COMMITTED_LOCKS : RESOLVED_LOCKS);
      part.repeat();
    });
  }
}
