package io.vertikv.placement.report;

/** A store's heartbeat. */
public record StoreReport(long store, Disk disk, int regions, int leaders, Condition condition) {
  /**
   * In bytes.
   *
   * @param available for more data; 0 where the store refuses it
   */
  public record Disk(long capacity, long used, long available) {
    public Disk {
      if (capacity < 0 || used < 0 || available < 0) throw new IllegalArgumentException("negative disk");
    }

    public boolean isFull() { return capacity > 0 && available == 0; }
  }

  /**
   * @param slowScore 1 (quick) to 100, beside the other stores
   * @param busySnapshots being sent, received or applied
   * @param loops that run regions
   */
  public record Condition(int slowScore, int busySnapshots, int loops, StoreUsage usage) {
    public static final Condition GOOD = new Condition(1, 0);

    /** Of a store with one loop. */
    public Condition(int slowScore, int busySnapshots) {
      this(slowScore, busySnapshots, 1);
    }

    /** Of a store that does not report its usage. */
    public Condition(int slowScore, int busySnapshots, int loops) {
      this(slowScore, busySnapshots, loops, StoreUsage.NONE);
    }

    public Condition {
      if (loops < 1) throw new IllegalArgumentException(loops + " loops");
      if (slowScore < 1 || slowScore > 100) throw new IllegalArgumentException("slow score " + slowScore);
    }
  }

  public StoreReport {
    if (store <= 0 || regions < 0 || leaders < 0) throw new IllegalArgumentException("report of store " + store);
  }
}
