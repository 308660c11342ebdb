package io.vertikv.redis.type;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.math.BigInteger;

/**
 * A summary of the TTLs of a large hash's fields, kept in its header. A hash whose fields have all expired does not exist, and the summary nearly
 * always tells that without reading a field. Immutable; times are milliseconds since 1970.
 *
 * <p>The exact last deadline would take a scan whenever its field is removed. So it is bounded from above by the latest deadline that was set, and from
 * below by the mean. The fields are read only while the clock is between the two, which ends as the sweep removes the expired ones.
 *
 * <p>TTLs that were set before cluster version 6 are not counted. The count then stays below the size, and the hash exists until the sweep has emptied it.
 *
 * <pre>
 * the header's own part, empty if the count is 0:  count varint | latest ms varint | fields at latest varint | sum of deadlines sized, big-endian
 * </pre>
 */
record FieldDeadlines(long count, long latestMillis, long atLatest, BigInteger sumMillis) {
  static final FieldDeadlines NONE = new FieldDeadlines(0, 0, 0, BigInteger.ZERO);

  /** Of any header, or of its outline. */
  static FieldDeadlines of(Header header) {
    if (header.type() != ValueType.HASH || !header.encoding().hasParts() || header.bodyLength() == 0) return NONE;
    ByteReader in = header.own();
    if (in.remaining() == 0) return NONE;
    FieldDeadlines read = new FieldDeadlines(in.varint(), in.varint(), in.varint(), new BigInteger(in.sized()));
    in.expectEnd();
    return read;
  }

  byte[] encode() {
    if (count == 0) return Elements.NO_VALUE;
    return new ByteWriter().varint(count).varint(latestMillis).varint(atLatest).sized(sumMillis.toByteArray())
        .toByteArray();
  }

  FieldDeadlines with(long deadlineMillis) {
    long atNewLatest = deadlineMillis > latestMillis ? 1 : atLatest + (deadlineMillis == latestMillis ? 1 : 0);
    return new FieldDeadlines(count + 1, Math.max(latestMillis, deadlineMillis), atNewLatest,
        sumMillis.add(BigInteger.valueOf(deadlineMillis)));
  }

  FieldDeadlines without(long deadlineMillis) {
    if (count <= 1) return NONE;
    return new FieldDeadlines(count - 1, latestMillis, Math.max(0, atLatest - (deadlineMillis == latestMillis ? 1 : 0)),
        sumMillis.subtract(BigInteger.valueOf(deadlineMillis)));
  }

  /** True if the summary alone shows that all fields of a hash of this size have expired. */
  boolean provesExpired(long size, long nowMillis) {
    return count == size && latestMillis < nowMillis;
  }

  /** A moment at which one of the counted fields is still alive: the last such moment, if that is known. */
  private long aliveUntilMillis() {
    if (atLatest > 0) return latestMillis;
    return sumMillis.divide(BigInteger.valueOf(count)).min(BigInteger.valueOf(latestMillis)).longValue();
  }

  /**
   * True if the header is of a hash whose fields have all expired.
   *
   * @param headerKey where it is stored
   */
  static boolean allExpired(Tx tx, byte[] headerKey, Header header) {
    FieldDeadlines deadlines = of(header);
    long nowMillis = deadlines.count == 0 ? 0 : tx.expiryMillis();
    if (nowMillis == 0 || deadlines.count != header.size()) return false;
    long aliveUntilMillis = deadlines.aliveUntilMillis();
    if (aliveUntilMillis >= nowMillis) {
      tx.execution().reliesOnTtl(headerKey, aliveUntilMillis);
      return false;
    }
    return deadlines.provesExpired(header.size(), nowMillis) || !Elements.of(tx, RedisKeys.keyOf(headerKey), header)
        .hasRecord(record -> FieldRecord.isAlive(record, nowMillis));
  }
}
