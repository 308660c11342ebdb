package io.vertikv.redis.rdb;

import java.util.Optional;

/**
 * Makes Redis' form of one value from its parts, without holding them. Counts come first in that form, so it is shown all parts twice: by {@link #measure},
 * and then by {@link #write} between {@link #begin} and {@link #end}. These three return the bytes that follow the key in a file.
 */
public interface ValueJoiner {
  /** @throws BadPayload the part is of a module that is unknown */
  static ValueJoiner of(RdbValue firstPart, RdbDialect dialect, ModuleForm.Lookup modules) {
    if (!(firstPart instanceof RdbValue.ModulePiece piece)) return new CoreJoiner(dialect);
    ModuleForm form = modules.named(piece.id().name());
    if (form == null) throw BadPayload.unsupported("values of the module " + piece.id().name());
    return new ModuleJoiner(form);
  }

  void measure(RdbValue part);

  /** Its type in an RDB, once all parts are measured. */
  int code();

  /** The memory that a module's form holds of the parts that were measured. */
  default long heldBytes() { return 0; }

  /** See {@link ModuleForm.Joiner#newerServerThan}. */
  default Optional<String> newerServerThan(RdbDialect dialect) {
    return Optional.empty();
  }

  byte[] begin();

  byte[] write(RdbValue part);

  byte[] end();
}
