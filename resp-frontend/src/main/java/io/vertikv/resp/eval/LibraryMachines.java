package io.vertikv.resp.eval;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The loaded libraries of a node, one machine each, so that their local variables last from call to call. A call that finds its library's machine in use,
 * on another loop or a worker, gets a spare one instead of waiting. Any thread.
 */
final class LibraryMachines {
  /** Of one library. Each loop of regions may call it at once, and loading it again for a call would be slow. */
  private static final int SPARES_MAX = 64;

  /** The machines of one loading of a library. */
  static final class Slot {
    private final String hash;
    /** The first machine made; null before that. */
    private LibraryMachine main;
    private boolean mainIsTaken;
    /** The one given back last is at the end. */
    private final ArrayDeque<LibraryMachine> spares = new ArrayDeque<>();
    /** Of the machines when they were given back. */
    private long mainBytes;
    private long spareBytes;

    private Slot(String hash) { this.hash = hash; }
  }

  /** By the library's name, the least recently used first. */
  private final SequencedMap<String, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);
  private final LongSupplier bytesMax;
  /** Of the libraries that the last call found; null: this node has changed them since. */
  private Bytes seenDigest;
  private long settingsNumber;

  /** @param bytesMax above this, the machines used longest ago are dropped, and their libraries begin anew */
  LibraryMachines(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Drops the machines of libraries that have been deleted or replaced. Each change of the libraries raises the number of the shared settings, so the same
   * libraries under a higher number have been deleted and loaded again, perhaps through another node.
   */
  synchronized void follow(Libraries current, long number) {
    boolean isSame = current.digest().equals(seenDigest);
    if (isSame && number <= settingsNumber) return;
    if (isSame) slots.clear();
    retain(current);
    seenDigest = current.digest();
    settingsNumber = Math.max(settingsNumber, number);
  }

  /** This node has changed the libraries, so it knows exactly which machines still belong to one. */
  synchronized void retain(Libraries current) {
    slots.entrySet().removeIf(each -> current.library(each.getKey()) == null
        || !current.library(each.getKey()).hash().equals(each.getValue().hash));
    seenDigest = null;
  }

  synchronized void drop(String library) { slots.remove(library); }

  synchronized Slot slot(Library library) {
    Slot slot = slots.get(library.name());
    if (slot != null && slot.hash.equals(library.hash())) return slot;
    slot = new Slot(library.hash());
    slots.put(library.name(), slot);
    return slot;
  }

  /** Null: the caller loads a new one. */
  synchronized LibraryMachine take(Slot slot) {
    if (slot.main != null && !slot.mainIsTaken) {
      slot.mainIsTaken = true;
      return slot.main;
    }
    LibraryMachine spare = slot.spares.pollLast();
    if (spare != null) slot.spareBytes -= spare.sandbox.lua().bytes();
    return spare;
  }

  synchronized void giveBack(Slot slot, LibraryMachine machine) {
    long bytes = machine.sandbox.lua().bytes();
    boolean hasGrown = true;
    if (slot.main == null || slot.main == machine) {
      hasGrown = bytes > slot.mainBytes;
      slot.main = machine;
      slot.mainIsTaken = false;
      slot.mainBytes = bytes;
    } else if (slot.spares.isEmpty() || slot.spares.size() < SPARES_MAX && bytes() + bytes <= bytesMax.getAsLong()) {
      slot.spares.add(machine);
      slot.spareBytes += bytes;
    }
    if (!hasGrown) return;
    if (slot.mainBytes + slot.spareBytes > bytesMax.getAsLong()) slots.values().remove(slot);
    for (long excess = bytes() - bytesMax.getAsLong(); excess > 0;) excess -= bytes(slots.pollFirstEntry().getValue());
  }

  synchronized long bytes() { return slots.values().stream().mapToLong(LibraryMachines::bytes).sum(); }

  private static long bytes(Slot slot) { return slot.mainBytes + slot.spareBytes; }
}
