package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.time.Duration;

/**
 * How often a schedule takes backups, and how many it keeps.
 *
 * <pre>
 * full seconds varint | incremental seconds varint | keep varint | hours varint
 * </pre>
 *
 * @param incrementalSeconds 0: there are only full backups
 * @param keep               the number of intact full backups
 * @param keepHours          how long the lease of a new chain lasts
 */
public record ScheduleTerms(long fullSeconds, long incrementalSeconds, int keep, int keepHours) {
  private static final long HEARTBEAT_SECONDS_MAX = 60;

  boolean hasIncrements() { return incrementalSeconds > 0; }

  long shortestSeconds() { return hasIncrements() ? incrementalSeconds : fullSeconds; }

  /** A cluster that has restarted waits for two heartbeats, which must not delay frequent backups for long. */
  long heartbeatSeconds() {
    return Math.min(shortestSeconds() / 2, HEARTBEAT_SECONDS_MAX);
  }

  /** The age at which a full backup is replaced. */
  long retentionSeconds() { return keep * fullSeconds; }

  /** For people: the largest unit that divides the time, as in {@code 90m}. */
  public static String span(long seconds) {
    Duration time = Duration.ofSeconds(seconds);
    if (time.toSecondsPart() != 0) return seconds + "s";
    if (time.toMinutesPart() != 0) return time.toMinutes() + "m";
    return time.toHoursPart() != 0 ? time.toHours() + "h" : time.toDays() + "d";
  }

  void writeTo(ByteWriter out) { out.varint(fullSeconds).varint(incrementalSeconds).varint(keep).varint(keepHours); }

  static ScheduleTerms readFrom(ByteReader in) {
    return new ScheduleTerms(in.varint(), in.varint(), (int) in.varint(), (int) in.varint());
  }
}
