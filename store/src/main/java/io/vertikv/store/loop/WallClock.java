package io.vertikv.store.loop;

/** The source of {@link Loop#wallMillis}, shared by all loops of a node. Any thread; it never blocks. */
public interface WallClock {
  /** Since 1970; may jump. */
  long millis();

  TimeTrust trust();
}
