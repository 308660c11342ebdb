package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The prepared statements or the portals of a connection, within a limit on the size of the messages that have made them. */
final class NamedObjects<T> {
  /** Each counts as at least so large. */
  private static final int OVERHEAD_BYTES = 512;
  private static final long BYTES_MAX = 2 << 20;

  private record Held<T>(T object, int bytes) {}

  private final Map<String, Held<T>> held = new HashMap<>();
  private final String kind;
  private final SqlState unknown;
  private final SqlState duplicate;
  private final Consumer<T> onRemoval;
  private long bytes;

  NamedObjects(String kind, SqlState unknown, SqlState duplicate, Consumer<T> onRemoval) {
    this.kind = kind;
    this.unknown = unknown;
    this.duplicate = duplicate;
    this.onRemoval = onRemoval;
  }

  /** The one without a name is replaced, and is limited only as its message is. */
  void put(String name, T object, int messageBytes) {
    if (name.isEmpty()) remove(name);
    if (held.containsKey(name)) throw duplicate.error(kind + " \"" + name + "\" already exists");
    int size = name.isEmpty() ? 0 : Math.max(OVERHEAD_BYTES, messageBytes);
    if (bytes + size > BYTES_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED
          .error("the named " + kind + "s of a connection may take " + BYTES_MAX + " bytes");
    bytes += size;
    held.put(name, new Held<>(object, size));
  }

  T get(String name) {
    Held<T> found = held.get(name);
    if (found == null) throw unknown.error(kind + " \"" + name + "\" does not exist");
    return found.object;
  }

  void remove(String name) {
    Held<T> removed = held.remove(name);
    if (removed == null) return;
    bytes -= removed.bytes;
    onRemoval.accept(removed.object);
  }

  void clear() { List.copyOf(held.keySet()).forEach(this::remove); }
}
