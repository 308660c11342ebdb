package io.vertikv.proof.percolator;

import io.vertikv.proof.check.stamped.StampedRead;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import java.util.ArrayList;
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

  private final ClientLife client;
  private final long ts;
  private final Consumer<List<StampedRead>> done;
  private final List<StampedRead> reads = new ArrayList<>();
  /** The start timestamps of locks that need not block, each with its field of the context. */
  private final Map<Long, Integer> passable = new TreeMap<>();

  /** @param done gets a read for each key, except those that were refused as older than the safe point */
  public StampedSnapshot(ClientLife client, long ts, Consumer<List<StampedRead>> done) {
    this.client = client;
    this.ts = ts;
    this.done = done;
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
    LockResolution.begin(client, part, ts, commitTs -> {
      if (commitTs == LockResolution.PUSHED) client.note("pushes a commit behind its read");
      boolean visible = commitTs != LockResolution.ROLLED_BACK && commitTs <= ts;
      if (commitTs != LockResolution.UNDECIDED)
        passable.put(part.error.lock().startTs(), visible ? COMMITTED_LOCKS : RESOLVED_LOCKS);
      part.repeat();
    });
  }
}
