package io.vertikv.proof.scale.cluster;

/** The rows of the trial's table, in their order, with the limits that the project has set itself. */
enum ScaleCost {
  GET("CPU for a GET", "%,.1f µs", Limit.ratio(1.5, 1.1)),
  MGET("CPU for an MGET of ten", "%,.1f µs", Limit.ratio(2, 1.3)),
  SET("CPU for a SET", "%,.1f µs", Limit.ratio(3, 1.5)),
  MESSAGES("messages each second, under reads alone", "%,.0f", Limit.ratio(1.5, 1)),
  INFO("CPU for INFO", "%,.0f µs", Limit.ratio(5, 2)),
  DBSIZE("CPU for DBSIZE", "%,.0f µs", Limit.ratio(20, 5)),
  IDLE("CPU of an idle node", "%.1f %%", Limit.ratio(2, 1.2)),
  GAP("longest gap in service after kill -9", "%.1f s", Limit.figure(10, 5, " s")),
  READY("time until the killed node is ready", "%.1f s", Limit.ratio(3, 1.5)),

  NEW_SET("CPU for a SET of a new key", "%,.1f µs", Limit.NONE),
  CACHE_SET("CPU for that SET into a full cache", "%,.1f µs", Limit.NONE),
  CACHE_FACTOR("full cache over no maxmemory", "%.2f", Limit.figure(2, Double.NaN, "")),
  CACHE_PEAK("largest size of the cache, of its limit", "%.1f %%", Limit.NONE),

  PLAIN_SET("CPU above idle for a SET, plain client", "%,.1f µs", Limit.ratio(1.5, 1.2)),
  PLAIN_GET("CPU above idle for a GET, plain client", "%,.1f µs", Limit.ratio(1.5, 1.2)),
  MAPPED_SET("CPU above idle for a SET, cluster client", "%,.1f µs", Limit.ratio(1.2, Double.NaN)),
  MAPPED_GET("CPU above idle for a GET, cluster client", "%,.1f µs", Limit.ratio(1.2, Double.NaN)),
  IDLE_OF_ALL("CPU of all idle nodes", "%.1f %%", Limit.NONE),

  GET_RATE("GETs each second", "%,.0f", Limit.NONE),
  COUNTED_GET_RATE("GETs each second beside those messages", "%,.0f", Limit.NONE),
  ERRORS("errors while all nodes run", "%,.0f", Limit.NONE),
  KILL_ERRORS("errors around the kills", "%,.0f", Limit.NONE);

  /**
   * The highest value that is acceptable, and the highest that is wanted. NaN: there is no such limit.
   *
   * @param ofFigure the limits are for the figure at the larger size, and not for the ratio
   * @param unit     is printed behind each limit
   */
  record Limit(double floor, double goal, boolean ofFigure, String unit) {
    static final Limit NONE = ratio(Double.NaN, Double.NaN);

    static Limit ratio(double floor, double goal) { return new Limit(floor, goal, false, ""); }

    static Limit figure(double floor, double goal, String unit) { return new Limit(floor, goal, true, unit); }
  }

  private final String title;
  private final String format;
  private final Limit limit;

  ScaleCost(String title, String format, Limit limit) {
    this.title = title;
    this.format = format;
    this.limit = limit;
  }

  String title() { return title; }

  String format() { return format; }

  Limit limit() { return limit; }
}
