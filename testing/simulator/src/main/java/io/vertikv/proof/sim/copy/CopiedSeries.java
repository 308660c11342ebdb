package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A series with one sample for each transfer, and a rule that keeps its sums in another slot. Transfers also hide the samples of a second series
 * and show them again, and store the sum of what it shows.
 */
final class CopiedSeries {
  private static final String SOURCE = "amounts";
  private static final String SUMS = "sums";
  private static final int BUCKET = 4;
  private static final String HISTORY = "history";
  private static final String SHOWN = "shown";
  /** Every so many transfers show the whole history. */
  private static final int SHOWN_EVERY = 8;
  private static final String CHANGE_RETENTION = """
      if redis.call('EXISTS', KEYS[1]) == 0 then redis.call('TS.CREATE', KEYS[1]) end
      redis.call('TS.ALTER', KEYS[1], 'RETENTION', 0)
      for time = 8 * ARGV[1], 8 * ARGV[1] + 7 do redis.call('TS.ADD', KEYS[1], time, time, 'ON_DUPLICATE', 'LAST') end
      redis.call('TS.ALTER', KEYS[1], 'RETENTION', ARGV[2])
      local sum = redis.call('TS.RANGE', KEYS[1], '-', '+', 'AGGREGATION', 'sum', 1000000000)
      return redis.call('SET', KEYS[2], sum[1][2].ok)""";
  private static final String READ_HISTORY = """
      local sum = redis.call('TS.RANGE', KEYS[1], '-', '+', 'AGGREGATION', 'sum', 1000000000)
      return {sum[1][2].ok, redis.call('GET', KEYS[2])}""";
  private static final String READ = """
      if redis.call('EXISTS', KEYS[1], KEYS[2]) == 0 then return {{}, {}} end
      return {redis.call('TS.RANGE', KEYS[1], '-', '+'), redis.call('TS.RANGE', KEYS[2], '-', '+', 'LATEST')}""";

  private CopiedSeries() {}

  /** For the transfer's block. Only in the first block do the first three commands succeed. */
  static List<WriteCommand> commands(Histories.Transfer transfer) {
    return List.of(WriteCommand.of(0, "TS.CREATE", SOURCE), WriteCommand.of(0, "TS.CREATE", SUMS),
        WriteCommand.of(0, "TS.CREATERULE", SOURCE, SUMS, "AGGREGATION", "sum", BUCKET),
        WriteCommand.of(0, "TS.ADD", SOURCE, transfer.id(), transfer.amount() + 1),
        WriteCommand.of(0, "EVAL", CHANGE_RETENTION, 2, HISTORY, SHOWN, transfer.id(),
            transfer.id() % SHOWN_EVERY == 0 ? 0 : 1));
  }

  /** Returns the ids of the transfers in the series. The rule's destination and its open bucket must have their sums. */
  static BitSet read(Site site, ClusterLink link) throws IOException {
    List<RespReply> both = ReplyParts.items(link.call("EVAL_RO", READ, 2, SOURCE, SUMS));
    BitSet ids = new BitSet();
    Map<Long, Long> expected = new TreeMap<>();
    samples(both.getFirst()).forEach((id, value) -> {
      ids.set(id.intValue());
      expected.merge(id - id % BUCKET, value, Long::sum);
    });
    Map<Long, Long> sums = samples(both.getLast());
    SimViolation.check(sums.equals(expected), "site %s has the sums %s, but its samples give %s", site.name(), sums,
        expected);
    if (!ids.isEmpty()) checkHistory(site, link);
    return ids;
  }

  private static void checkHistory(Site site, ClusterLink link) throws IOException {
    List<RespReply> sums = ReplyParts.items(link.call("EVAL_RO", READ_HISTORY, 2, HISTORY, SHOWN));
    String shown = ReplyParts.text(sums.getFirst());
    String written = ReplyParts.text(sums.getLast());
    SimViolation.check(shown.equals(written), "site %s shows a history with the sum %s, but its writer saw %s",
        site.name(), shown, written);
  }

  private static Map<Long, Long> samples(RespReply range) throws IOException {
    Map<Long, Long> samples = new TreeMap<>();
    for (RespReply sample : ReplyParts.items(range)) {
      List<RespReply> pair = ReplyParts.items(sample);
      samples.put(ReplyParts.integer(pair.getFirst()), Long.parseLong(ReplyParts.text(pair.getLast())));
    }
    return samples;
  }
}
