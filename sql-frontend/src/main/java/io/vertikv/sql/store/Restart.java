package io.vertikv.sql.store;

/** A statement must begin again. The client has seen nothing of it. */
public final class Restart extends RuntimeException {
  private static final long serialVersionUID = 1;

  public enum Cause { CATALOG_CHANGED, NEEDS_SNAPSHOT, ROW_CHANGED, MUST_WAIT, NEEDS_LOCKS, UNCHECKED_READS }

  private final Cause why;

  public Restart(Cause why) {
    super(why.name(), null, false, false);
    this.why = why;
  }

  public Cause why() { return why; }
}
