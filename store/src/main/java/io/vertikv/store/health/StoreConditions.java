package io.vertikv.store.health;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The conditions that a store has at present. It logs when one begins and ends. Any thread. */
public final class StoreConditions {
  private static final Logger LOG = LoggerFactory.getLogger(StoreConditions.class);

  private final SortedMap<StoreCondition, String> present = new ConcurrentSkipListMap<>();
  private final Map<StoreCondition, Long> begun = new ConcurrentHashMap<>();

  /** @param detail a clause in lower case, such as "the Raft log has not been written for 4 s"; empty: the store does not have the condition */
  public void set(StoreCondition condition, Optional<String> detail) {
    if (detail.isPresent()) {
      if (present.put(condition, detail.get()) != null) return;
      begun.merge(condition, 1L, Long::sum);
      LOG.warn("{}: {}", condition.label(), detail.get());
    } else if (present.remove(condition) != null) {
      LOG.info("{} has ended", condition.label());
    }
  }

  /** How often the condition has begun since the start. */
  public long timesBegun(StoreCondition condition) {
    return begun.getOrDefault(condition, 0L);
  }

  /** With their details; a live view. */
  public SortedMap<StoreCondition, String> present() {
    return Collections.unmodifiableSortedMap(present);
  }
}
