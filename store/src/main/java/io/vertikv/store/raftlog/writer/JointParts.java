package io.vertikv.store.raftlog.writer;

import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Holds back the parts of each {@link JointAppend} until all have come, and then passes them on one after the other. The later operations of their groups
 * wait behind them; other groups do not. For one thread at a time.
 *
 * @param <T> an operation with what belongs to it
 */
final class JointParts<T> {
  private final Function<T, LogOperation> operationOf;
  private final Consumer<T> pass;
  /** By group; each begins with a part. */
  private final Map<Long, ArrayDeque<T>> lines = new HashMap<>();
  /** The parts that are first in their lines. */
  private final Map<JointAppend, List<T>> gathered = new HashMap<>();
  private final ArrayDeque<List<T>> complete = new ArrayDeque<>();

  JointParts(Function<T, LogOperation> operationOf, Consumer<T> pass) {
    this.operationOf = operationOf;
    this.pass = pass;
  }

  /** True if it is no part, and no part of its group waits. A compaction overtakes, since it may free the space that a missing part needs. */
  boolean letsPass(LogOperation operation) {
    if (operation instanceof LogOperation.Compact) return true;
    return operation.joint() == null && (lines.isEmpty() || !lines.containsKey(operation.group()));
  }

  /** Takes an operation that it does not {@linkplain #letsPass let pass}. */
  void add(T item) {
    ArrayDeque<T> line = lines.computeIfAbsent(groupOf(item), _ -> new ArrayDeque<>(2));
    line.add(item);
    if (line.size() == 1) gather(item);
    for (List<T> parts = complete.poll(); parts != null; parts = complete.poll()) {
      parts.forEach(pass);
      for (T part : parts) advance(groupOf(part));
    }
  }

  private void gather(T part) {
    JointAppend joint = operationOf.apply(part).joint();
    List<T> parts = gathered.computeIfAbsent(joint, _ -> new ArrayList<>(joint.parts()));
    parts.add(part);
    if (parts.size() == joint.parts()) complete.add(gathered.remove(joint));
  }

  private void advance(long group) {
    ArrayDeque<T> line = lines.get(group);
    line.remove();
    while (!line.isEmpty() && operationOf.apply(line.element()).joint() == null) pass.accept(line.remove());
    if (line.isEmpty()) lines.remove(group);
    else gather(line.element());
  }

  private long groupOf(T item) { return operationOf.apply(item).group(); }
}
