package io.vertikv.transfer.copy;

import java.util.Locale;
import java.util.stream.Stream;

/** What a cluster holds beside its keys and functions. Redis' replication and RDB files have no place for it. */
public enum ExtraData {
  /** Those that do not belong to SQL. */
  RAW_KEYS, SQL, USERS;

  /** @throws IllegalArgumentException no kind has this word */
  public static ExtraData named(String word) {
    return Stream.of(values()).filter(each -> each.toString().equals(word)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(word + " is none of raw-keys, sql and users"));
  }

  /** The word in options and settings. */
  @Override
  public String toString() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }
}
