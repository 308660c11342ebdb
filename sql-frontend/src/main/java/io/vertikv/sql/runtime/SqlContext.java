package io.vertikv.sql.runtime;

import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.notify.SessionChannels;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.Waits;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.random.RandomGenerator;

/**
 * What statements need of their connection.
 *
 * @param currentValues the last number that each sequence has given, by the id of its counter; the latest is the last
 */
public record SqlContext(String user, int processId, SessionSettings settings, StoredCounters.Access counters,
    Waits waits,
    ConnectionMemory memory, LinkedHashMap<Long, Long> currentValues, InstantSource clock, RandomGenerator random,
    SqlRoles roles, SqlNotices notices, SessionChannels channels, SqlSignals signals) {
  /** What the connection may take. */
  public long memoryBytes() { return memory.limit(); }
}
