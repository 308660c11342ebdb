package io.vertikv.proof.sim.workload;

import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.number;

import io.vertikv.proof.check.online.LeaseLosses;
import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * One consumer reads the whole change feed, and others read its shares, all at their own pace and at any nodes. Up to the timestamp that
 * both have reached, a share must have exactly the whole feed's commands on its keys and those without a key, in the same commits and
 * order. The two readings are of different moments, so a resolved timestamp that was too early shows as a difference too.
 */
final class FeedShares implements OnlineWorkload {
  private static final int SHARES_MAX = 3;
  private static final int COUNT_MAX = 200;
  private static final int BLOCK_MILLIS_MAX = 100;
  private static final Pattern WITHOUT_KEY = Pattern
      .compile("FLUSHALL|FLUSHDB|SWAPDB|FUNCTION|FT\\._\\w+|\\w+\\.DELRANGE");
  private static final Pattern STAGED = Pattern.compile("COPY|RENAME|MOVE|\\w+STORE");

  /** What the reader of a share, or of the whole feed, has got. */
  private static final class Reading {
    /** The commands of each commit that is not compared yet. */
    final NavigableMap<Long, List<String>> commits = new TreeMap<>();
    long ts;
  }

  /** One lease, and the readings from its timestamp on. */
  private static final class Attempt {
    final String lease;
    final List<Reading> shares = new ArrayList<>();
    /** By share: its part of what the reader of the whole feed has got. */
    final List<Reading> expected = new ArrayList<>();
    /** The shares read up to here after the stop; 0 before. */
    long endTs;

    Attempt(String lease, long ts, int count) {
      this.lease = lease;
      for (int i = 0; i < 2 * count; i++) {
        Reading reading = new Reading();
        reading.ts = ts;
        (i < count ? shares : expected).add(reading);
      }
    }
  }

  private final int count;
  private final Consumer<String> note;
  private final LeaseLosses losses;
  private final Queue<String> abandoned = new ArrayDeque<>();
  /** Null: there is no lease. */
  private Attempt attempt;
  private int leases;
  private long compared;
  private boolean stopped;

  FeedShares(RandomGenerator random, Consumer<String> note, LeaseLosses losses) {
    this.note = note;
    this.losses = losses;
    count = random.nextInt(2, SHARES_MAX + 1);
  }

  /** The first client reads the whole feed, and the second one the shares. */
  @Override
  public int clients() { return 2; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (client == 0 && !abandoned.isEmpty())
      return new Question(List.of("RETENTION", "DROP", abandoned.element()), _ -> abandoned.remove(), _ -> {});
    if (attempt == null) return client == 0 && !stopped ? create() : null;
    Attempt present = attempt;
    if (client == 0) return present.endTs != 0 ? null : readAll(present, random);
    int index = random.nextInt(count);
    if (present.endTs != 0 && present.shares.get(index).ts >= present.endTs) return null;
    Reading share = present.shares.get(index);
    return read(present, share.ts, List.of("SHARE", "" + index, "" + count), random, page -> {
      take(page, share, -1);
      compare(present, index);
    });
  }

  private Question create() {
    String lease = "shares" + ++leases;
    return new Question(List.of("RETENTION", "CREATE", lease, "86400", "CHANGES"),
        reply -> attempt = new Attempt(lease, number(reply), count), _ -> abandoned.add(lease));
  }

  private Question readAll(Attempt present, RandomGenerator random) {
    boolean isLast = stopped;
    return read(present, present.expected.getFirst().ts, List.of(), random, page -> {
      for (int index = 0; index < count; index++) {
        take(page, present.expected.get(index), index);
        compare(present, index);
      }
      if (isLast) present.endTs = present.expected.getFirst().ts;
    });
  }

  private Question read(Attempt present, long afterTs, List<String> share, RandomGenerator random,
      Consumer<WireReply> answered) {
    List<String> command = new ArrayList<>(List.of("CHANGES", "" + afterTs));
    command.addAll(share);
    if (!stopped && random.nextBoolean()) command.addAll(List.of("COUNT", "" + random.nextInt(1, COUNT_MAX)));
    if (!stopped && random.nextBoolean()) command.addAll(List.of("BLOCK", "" + random.nextInt(1, BLOCK_MILLIS_MAX)));
    return new Question(command, reply -> {
      if (!present.equals(attempt)) return;
      if (reply instanceof WireReply.Failure(String message)) {
        SimViolation.check(message.startsWith("TOOOLD") && losses.endChangesAfter(afterTs), "%s was answered %s",
            command,
            message);
        abandoned.add(present.lease);
        attempt = null;
      } else {
        answered.accept(reply);
      }
    }, _ -> {});
  }

  /** @param onlyShare the index of the share whose commands are kept; negative: all are */
  private void take(WireReply page, Reading reading, int onlyShare) {
    for (WireReply commit : items(items(page).getLast())) {
      long ts = number(items(commit).getFirst());
      SimViolation.check(ts > reading.ts, "the changes go from %s to the commit %s", reading.ts, ts);
      reading.ts = ts;
      for (WireReply command : items(items(commit).getLast())) {
        List<String> words = SnapshotContent.words(command);
        String key = keyOf(words);
        if (key != null && (key.startsWith("vertikv:staged:") || onlyShare >= 0 && shareOf(key) != onlyShare)) continue;
        // A staged value that is alone in its share needs no temporary key there, and so comes by another command.
        String shown = STAGED.matcher(words.getFirst()).matches()
            ? "staged " + key
            : number(items(command).getFirst()) + " " + words.getFirst() + " " + key + " #" + words.hashCode();
        reading.commits.computeIfAbsent(ts, _ -> new ArrayList<>()).add(shown);
      }
    }
    long untilTs = number(items(page).getFirst());
    SimViolation.check(untilTs >= reading.ts, "the changes go back from %s to %s", reading.ts, untilTs);
    reading.ts = untilTs;
  }

  /** The key that the command writes; null: it has none. */
  private static String keyOf(List<String> words) {
    if (WITHOUT_KEY.matcher(words.getFirst()).matches()) return null;
    return words.get(List.of("XGROUP", "COPY", "RENAME").contains(words.getFirst()) ? 2 : 1);
  }

  private int shareOf(String key) {
    return KeyHash.slot(key.getBytes(StandardCharsets.ISO_8859_1)) * count / KeyHash.SLOTS;
  }

  private void compare(Attempt present, int index) {
    long untilTs = Math.min(present.shares.get(index).ts, present.expected.get(index).ts);
    NavigableMap<Long, List<String>> got = present.shares.get(index).commits.headMap(untilTs, true);
    NavigableMap<Long, List<String>> expected = present.expected.get(index).commits.headMap(untilTs, true);
    while (!got.isEmpty() || !expected.isEmpty()) {
      Object ofShare = got.pollFirstEntry();
      Object ofAll = expected.pollFirstEntry();
      SimViolation.check(ofShare != null && ofShare.equals(ofAll),
          "share %s of %s has the commit %.500s where the whole feed has %.500s", index, count, ofShare, ofAll);
      if (compared++ == 0) note.accept("has compared a share of the changes");
    }
  }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean isOver() {
    return stopped && (attempt == null
        || attempt.endTs != 0 && attempt.shares.stream().allMatch(share -> share.ts >= attempt.endTs));
  }

  @Override
  public String summary() { return "shares: %,d leases, %,d commits compared".formatted(leases, compared); }
}
