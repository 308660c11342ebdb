package io.vertikv.proof.check.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The states of a key or an index that has one write under way at a time. After a write of unknown outcome it is written no more, so the
 * states have a known order, and a read is linearizable if it shows the {@link #floor} of its start or a later state.
 */
final class WrittenStates<S> {
  private final String name;
  private final List<S> states = new ArrayList<>();
  private int floor;
  private boolean isBeingWritten;
  private boolean isAbandoned;

  WrittenStates(String name, S first) {
    this.name = name;
    states.add(first);
  }

  String name() { return name; }

  /** The position of the newest state that was acknowledged or read. */
  int floor() { return floor; }

  S last() { return states.getLast(); }

  /** The states from this position on. */
  List<S> from(int position) {
    return states.subList(Math.min(position, states.size()), states.size());
  }

  boolean isWritable() { return !isBeingWritten && !isAbandoned; }

  boolean isAbandoned() { return isAbandoned; }

  void begin(S next) {
    states.add(next);
    isBeingWritten = true;
  }

  void acknowledge() {
    floor = states.size() - 1;
    isBeingWritten = false;
  }

  /** False: a client has read the refused state. */
  boolean refuse() {
    states.removeLast();
    isBeingWritten = false;
    return floor < states.size();
  }

  void abandon() { isAbandoned = true; }

  /** The position of the first state from that one on that explains a reply; -1: there is none. */
  int explain(int from, Predicate<S> explains) {
    for (int position = from; position < states.size(); position++)
      if (explains.test(states.get(position))) return position;
    return -1;
  }

  /** A client has read this state, so no later read may show an earlier one. */
  void observe(int position) {
    floor = Math.max(floor, position);
  }
}
