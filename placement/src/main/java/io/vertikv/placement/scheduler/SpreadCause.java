package io.vertikv.placement.scheduler;

import java.util.Locale;

/** Why the leaders are spread over the stores, and not gathered on one. */
public enum SpreadCause {
  SETTING("gather-leaders is 0"),
  UPGRADE("the upgrade of the cluster is not finished"),
  STORES("there are more stores than replicas"),
  LOOPS("the event loops of one store have reached their limit"),
  WORKERS("the workers of one store have reached their limit"),
  CACHE("the data in use has outgrown the cache of one store"),
  /** By an earlier placement leader, or before one of the first three causes has ended. */
  EARLIER("they were spread earlier");

  private final String text;

  SpreadCause(String text) { this.text = text; }

  /** For people. */
  public String text() { return text; }

  /** For programs. */
  public String label() { return name().toLowerCase(Locale.ROOT); }

  /** Whether the leaders gather again once the load is low. */
  public boolean endsWithLoad() {
    return this != SETTING && this != UPGRADE && this != STORES;
  }
}
