package io.vertikv.txn;

import java.util.ArrayList;
import java.util.List;

/**
 * What an operation has done to keys, in order, as far as anybody wants to hear of it. Whoever runs the operation says before what that is, and
 * takes what there is after; a run that is thrown away is thus never told of. {@link Execution#afterCommit} is the moment to tell it.
 */
public final class KeyEvents {
  /**
   * @param kind     one of the bits that are wanted
   * @param database as it is stored
   */
  public record Event(int kind, String name, int database, byte[] key) {}

  private int wanted;
  private List<Event> happened = List.of();

  /** What happened so far is dropped. @param kinds a bit for each; 0: nobody wants to hear of anything */
  public void want(int kinds) {
    wanted = kinds;
    if (!happened.isEmpty()) happened = List.of();
  }

  /** To be asked before {@link #add}. */
  public boolean wants(int kind) {
    return (wanted & kind) != 0;
  }

  public boolean wantsAny() { return wanted != 0; }

  /** From here on the kind is wanted too, or is not. */
  public void want(int kind, boolean told) {
    wanted = told ? wanted | kind : wanted & ~kind;
  }

  public void add(Event event) {
    if (happened.isEmpty()) happened = new ArrayList<>(2);
    happened.add(event);
  }

  /** Only the first so many have happened: the rest was undone. */
  public void undoAfter(int count) {
    while (happened.size() > count) happened.removeLast();
  }

  /** Not to be changed; empty: nothing that anybody wants to hear of. */
  public List<Event> happened() {
    return happened;
  }
}
