package io.vertikv.proof.sim.workload;

import io.vertikv.proof.generate.IsolatedCommands;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.stream.StreamValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Compares the replies of a cluster and of a {@link PlainServer}. They must be equal, except for what chance chooses and for
 * times, since the two have different clocks.
 */
final class SameReplies {
  /** More than clocks jump in a run, and less than any two generated TTLs are apart. */
  private static final long MILLIS_APART_MAX = TimeUnit.HOURS.toMillis(12);
  /** Of Unix time in milliseconds. */
  private static final long MOMENT_MIN = 1_000_000_000_000L;

  private SameReplies() {}

  /** @param other of the plain server */
  static boolean alike(TestCommand command, WireReply one, WireReply other) {
    if (one.equals(other)) return true;
    if (one instanceof WireReply.Failure || other instanceof WireReply.Failure) return false;
    return switch (command.word(0)) {
      // These see the keys of other workloads.
      case "SCAN", "RANDOMKEY" -> true;
      // The caller looks the members up.
      case "SRANDMEMBER", "HRANDFIELD", "ZRANDMEMBER", "VRANDMEMBER", "VINFO" -> size(one) == size(other);
      // A payload holds the deadlines of fields and the times of consumers.
      case "DUMP" -> one instanceof WireReply.Text(String left) && other instanceof WireReply.Text(String right)
          && payloadsAlike(decode(left), decode(right));
      case "OBJECT" -> command.word(1).matches("IDLETIME|FREQ") && size(one) == size(other);
      case "TTL", "EXPIRETIME", "HTTL", "HEXPIRETIME" -> timesAlike(one, other, 1_000);
      case "PTTL", "PEXPIRETIME", "HPTTL", "HPEXPIRETIME", "RAW.PTTL" -> timesAlike(one, other, 1);
      case "XPENDING", "XREADGROUP", "XINFO" -> streamsAlike(command, one, other);
      default -> false;
    };
  }

  /** -1 for nil, -2 for one value. */
  static int size(WireReply reply) {
    return reply instanceof WireReply.Items(List<WireReply> items)
        ? items.size()
        : reply instanceof WireReply.Nil ? -1 : -2;
  }

  private static RdbValue decode(String payload) {
    return RdbPayload.decode(payload.getBytes(StandardCharsets.ISO_8859_1), Integer.MAX_VALUE);
  }

  private static boolean payloadsAlike(RdbValue one, RdbValue other) {
    if (one instanceof RdbValue.StreamOf(StreamValue left) && other instanceof RdbValue.StreamOf(StreamValue right))
      return SnapshotContent.stream(left, false).toList().equals(SnapshotContent.stream(right, false).toList());
    return one instanceof RdbValue.ExpiringHash left && other instanceof RdbValue.ExpiringHash right
        && Arrays.deepEquals(left.flat().toArray(), right.flat().toArray())
        && IntStream.range(0, left.expireAtMillis().size())
            .allMatch(i -> timesAlike(left.expireAtMillis().get(i), right.expireAtMillis().get(i), 1));
  }

  /** A deadline that a command gave as a Unix time depends on no clock, so it must be equal. */
  private static boolean timesAlike(long one, long other, long unitMillis) {
    if (one == other) return true;
    return one >= 0 && other >= 0 && Math.abs(one - other) <= MILLIS_APART_MAX / unitMillis
        && !IsolatedCommands.isDrawnMoment(other, 1_000 / unitMillis);
  }

  private static boolean timesAlike(WireReply one, WireReply other, long unitMillis) {
    if (one instanceof WireReply.Number(long left) && other instanceof WireReply.Number(long right))
      return timesAlike(left, right, unitMillis);
    return one instanceof WireReply.Items(List<WireReply> left)
        && other instanceof WireReply.Items(List<WireReply> right)
        && left.size() == right.size()
        && IntStream.range(0, left.size()).allMatch(i -> timesAlike(left.get(i), right.get(i), unitMillis));
  }

  private static boolean streamsAlike(TestCommand command, WireReply one, WireReply other) {
    if (!(one instanceof WireReply.Items(List<WireReply> left)
        && other instanceof WireReply.Items(List<WireReply> right)))
      return one.equals(other);
    return left.size() == right.size() && IntStream.range(0, left.size()).allMatch(i -> isTime(command, left, i)
        ? timesAlike(left.get(i), right.get(i), 1)
        : streamsAlike(command, left.get(i), right.get(i)));
  }

  private static boolean isTime(TestCommand command, List<WireReply> items, int at) {
    if (!(items.get(at) instanceof WireReply.Number(long number))) return false;
    return number >= MOMENT_MIN || at == 2 && !command.word(0).equals("XINFO")
        || at > 0 && items.get(at - 1) instanceof WireReply.Text(String name) && name.matches("idle|inactive");
  }
}
