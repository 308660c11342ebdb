package io.vertikv.redis.vector;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.vector.VectorRows.Location;
import io.vertikv.txn.Tx;

/** A vector set under its key, for one command. See {@link VectorRows} and {@link VectorHeader} for what is stored. */
final class VectorSet {
  private final Tx tx;
  private final KeyEntry entry;
  private final long generation;
  private final VectorRows rows;
  private final VectorShape shape;
  private long size;
  private long lastId;
  private long insertions;
  private long withAttributes;
  private long restoredParts;

  private VectorSet(Tx tx, KeyEntry entry, long generation, long size, VectorHeader own) {
    this.tx = tx;
    this.entry = entry;
    this.generation = generation;
    this.size = size;
    rows = new VectorRows(entry.key(), generation);
    shape = own.shape();
    lastId = own.lastId();
    insertions = own.insertions();
    withAttributes = own.withAttributes();
    restoredParts = own.restoredParts();
  }

  /** Null if the key is absent. @throws CommandError WRONGTYPE */
  static VectorSet find(Tx tx, Key key) {
    KeyEntry entry = KeyEntry.of(tx, key, VectorHeader.TAG);
    return entry.exists() ? existing(tx, entry) : null;
  }

  /** @param ifAbsent the shape of a new set, which exists once it is saved */
  static VectorSet open(Tx tx, Key key, VectorShape ifAbsent) {
    KeyEntry entry = KeyEntry.of(tx, key, VectorHeader.TAG);
    if (entry.exists()) return existing(tx, entry);
    return new VectorSet(tx, entry, tx.newGeneration(), 0, new VectorHeader(ifAbsent, 0, 0, 0, 0));
  }

  private static VectorSet existing(Tx tx, KeyEntry entry) {
    Header header = entry.header();
    return new VectorSet(tx, entry, header.generation(), header.size(), VectorHeader.of(header));
  }

  VectorShape shape() {
    return shape;
  }

  long size() {
    return size;
  }

  VectorRows rows() {
    return rows;
  }

  VectorHeader header() {
    return new VectorHeader(shape, lastId, insertions, withAttributes, restoredParts);
  }

  GraphedValue outline() {
    return header().outline(entry.key(), generation, size);
  }

  boolean contains(Slice name) {
    return locate(name) != null;
  }

  /** Null: there is none. */
  VectorElement element(Slice name) {
    Location location = locate(name);
    return location == null ? null : at(location);
  }

  private Location locate(Slice name) {
    byte[] row = size == 0 ? null : tx.get(rows.ofName(name));
    return row == null ? null : Location.decode(row);
  }

  VectorElement at(Location location) {
    return VectorRows.decode(tx.get(rows.ofVector(location.id())), shape);
  }

  /** @param number below the size */
  Slice nameAt(long number) {
    return VectorRows.decodeName(tx.get(rows.ofNumber(number)));
  }

  /**
   * @param attributes null: those of an existing element stay
   * @return false: it has replaced an element
   */
  boolean put(Slice name, Embedding vector, Slice attributes) {
    Location location = locate(name);
    VectorElement old = location == null ? null : at(location);
    Slice kept = old == null ? Slice.EMPTY : old.attributes();
    VectorElement element = new VectorElement(name, vector, attributes == null ? kept : attributes);
    if (old != null && old.vector().equals(vector)) {
      // The id stays, so that no graph has to insert the vector again.
      write(location.id(), old, element);
      return false;
    }
    if (old == null) tx.put(rows.ofNumber(size), VectorRows.encodeName(name));
    else tx.delete(rows.ofVector(location.id()));
    Location next = new Location(nextId(), old == null ? size++ : location.number());
    tx.put(rows.ofName(name), next.encode());
    write(next.id(), old, element);
    insertions++;
    return old == null;
  }

  /** False: there is no such element. */
  boolean setAttributes(Slice name, Slice attributes) {
    Location location = locate(name);
    if (location == null) return false;
    VectorElement old = at(location);
    write(location.id(), old, old.with(attributes));
    return true;
  }

  private void write(long id, VectorElement old, VectorElement element) {
    if (old != null && old.hasAttributes()) withAttributes--;
    if (element.hasAttributes()) withAttributes++;
    tx.put(rows.ofVector(id), VectorRows.encode(element));
  }

  /** False: there is no such element. The last element takes the number of the removed one. */
  boolean remove(Slice name) {
    Location location = locate(name);
    if (location == null) return false;
    if (at(location).hasAttributes()) withAttributes--;
    if (location.number() != size - 1) {
      Slice last = nameAt(size - 1);
      tx.put(rows.ofName(last), new Location(locate(last).id(), location.number()).encode());
      tx.put(rows.ofNumber(location.number()), VectorRows.encodeName(last));
    }
    tx.delete(rows.ofNumber(--size));
    tx.delete(rows.ofName(name));
    tx.delete(rows.ofVector(location.id()));
    nextId();
    return true;
  }

  /** A counter alone would give an id again after a power failure has lost writes that a graph already has. */
  private long nextId() {
    return lastId = Math.max(lastId + 1, tx.uniqueId());
  }

  void countRestoredPart() {
    restoredParts++;
  }

  /** An empty set is removed. As in Redis, only the creation of the key is notified. */
  void save() {
    if (size == 0) entry.remove();
    else
      entry.write(Header.ofParts(VectorHeader.TAG, Encoding.ELEMENTS, entry.expireAtMillis(), generation, size,
          header().encode()));
  }
}
