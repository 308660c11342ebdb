package io.vertikv.store.health;

/** This store has forgotten entries or votes that other stores rely on, and must stop. The message gives the evidence. */
public final class DataRolledBack extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DataRolledBack(String evidence) { super(evidence); }
}
