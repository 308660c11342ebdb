package io.vertikv.sql.store;

/** The first statement of a transaction must begin again. Nothing was done, and the client has seen nothing. */
public final class Restart extends RuntimeException {
  private static final long serialVersionUID = 1;

  public enum Cause { CATALOG_CHANGED, NEEDS_SNAPSHOT }

  private final Cause why;

  public Restart(Cause why) {
    super(why.name(), null, false, false);
    this.why = why;
  }

  public Cause why() { return why; }
}
