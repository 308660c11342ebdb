package io.vertikv.txn.split;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import java.util.HexFormat;
import java.util.Optional;

/** The units of all key spaces together. Any thread. */
public interface KeyUnits extends UnitLayout {
  int SHOWN_BYTES_MAX = 64;

  /** What transactions over several regions may go through: all keys in it are parts of units. */
  KeyRange walkable();

  /** Where open transactions may read ranges: each unit there is one row. It has an end. */
  default KeyRange ordered() {
    return new KeyRange(new byte[]{0}, new byte[]{0});
  }

  /**
   * True if no client's key can lie in the region. It has no place for a transaction's record, so changes of the shared settings leave
   * it out, and its settings say nothing about the cluster.
   */
  default boolean isLeftOutOfSettings(KeyRange region) {
    return possibleIn(region) == null;
  }

  /** False if no key can lie before this place. The first region answers for the shared settings, so their changes must not leave it out. */
  default boolean mayBeginRegion(byte[] place) {
    return !isLeftOutOfSettings(new KeyRange(KeyRange.ALL.start(), place));
  }

  /** True for a key that only an old release has written. No transaction holds it, and no {@link #record} can lie beside it. */
  default boolean isConstant(byte[] start) {
    return false;
  }

  /** Empty: the counters do not belong to rows, so a split leaves them with the parent. */
  default Optional<KeyCounting> counting() {
    return Optional.empty();
  }

  /** What whoever goes through units wants to see of the value under a first key. */
  byte[] outline(byte[] value);

  /**
   * True if each key lies in the same unit under both settings, so that what was read under one is valid under the other.
   * The {@linkplain #ordered ordered} units are the same under all settings.
   */
  default boolean haveSameLayout(SharedSettings before, SharedSettings after) {
    return false;
  }

  /** False if what was allowed to write under the one may be forbidden under the other. */
  default boolean haveSameWriter(SharedSettings before, SharedSettings after) {
    return true;
  }

  /** Runs a {@link io.vertikv.txn.DelegatedCommand}. False: the command has failed, and may have left writes. */
  default boolean runDelegated(Tx tx, byte[] command) {
    return false;
  }

  /** In quotes, cut when it is long; what is not printable as {@code \x00}. */
  static String printable(byte[] bytes) {
    return printable(bytes, SHOWN_BYTES_MAX);
  }

  static String printable(byte[] bytes, int bytesMax) {
    StringBuilder text = new StringBuilder("\"");
    for (int i = 0; i < Math.min(bytes.length, bytesMax); i++) {
      boolean plain = bytes[i] >= ' ' && bytes[i] < 0x7F && bytes[i] != '"' && bytes[i] != '\\';
      if (plain) text.append((char) bytes[i]);
      else text.append("\\x").append(HexFormat.of().toHexDigits(bytes[i]));
    }
    return text.append(bytes.length > bytesMax ? "...\"" : "\"").toString();
  }
}
