package io.vertikv.search.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Something that several threads use, and that is closed when the last has released it. Its maker holds the first reference. */
final class Counted<T> {
  private final T value;
  private final Consumer<T> close;
  private final AtomicInteger references = new AtomicInteger(1);

  Counted(T value, Consumer<T> close) {
    this.value = value;
    this.close = close;
  }

  T get() { return value; }

  /** False: it was closed already. */
  boolean retain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  void release() { if (references.decrementAndGet() == 0) close.accept(value); }
}
