package io.vertikv.redis.rdb;

import io.vertikv.redis.type.ValueType;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts between the form in which a Redis module saves a value and the parts in which VertiKV moves it. A part has about {@link PartBuilder#BYTES_MAX}
 * bytes in a format of the type's own, and a value has at least one. Stateless; any thread may call it.
 */
public interface ModuleForm {
  /** Finds a form by its {@link #name}; null: there is none. */
  @FunctionalInterface
  interface Lookup {
    ModuleForm named(String name);
  }

  /** Writes one value. It is shown all parts twice, in their order, because lengths come first in Redis' form. */
  interface Joiner {
    default void measure(byte[] part) {}

    /** The version that it writes, once all parts are measured. An older one than the form's {@code newest} lets older servers read the value. */
    default int rdbVersion(int newest) {
      return newest;
    }

    /** Once all parts are measured: the oldest Redis that reads the value, if some servers of the dialect do not. */
    default Optional<String> newerServerThan(RdbDialect dialect) {
      return Optional.empty();
    }

    void write(byte[] part, ModuleOutput out);

    default void end(ModuleOutput out) {}

    /** The memory that it holds of the parts that it was shown. */
    default long heldBytes() { return 0; }
  }

  ValueType tag();

  /** See {@link ModuleId}. */
  String name();

  /** The newest version of the form that {@link #joiner} writes. */
  int rdbVersion();

  default ModuleId id() { return new ModuleId(name(), rdbVersion()); }

  /**
   * Reads one value.
   *
   * @throws BadPayload {@code content} if it is damaged; {@code unsupported} if it cannot be stored, which an import reports before it goes on
   */
  void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts);

  /** Returns the part without what may differ between copies of one value. */
  default byte[] comparable(byte[] part) {
    return part;
  }

  /** Adds a part of {@link #cut} to a checksum, which is equal for equal values. By default their {@link #comparable} parts must be equal too. */
  default long nextChecksum(long checksum, byte[] part) {
    byte[] compared = comparable(part);
    return Crc64.next(checksum, compared, 0, compared.length);
  }

  Joiner joiner();

  /** Compares by parts, because servers compress and frame the same value differently. @throws BadPayload as {@link #cut} */
  default boolean areEqual(RdbValue.OfModule one, RdbValue.OfModule other) {
    return checksum(one) == checksum(other);
  }

  private long checksum(RdbValue.OfModule value) {
    long[] checksum = {-1};
    ModuleInput.cut(value, this, part -> checksum[0] = nextChecksum(checksum[0], part));
    return checksum[0];
  }
}
