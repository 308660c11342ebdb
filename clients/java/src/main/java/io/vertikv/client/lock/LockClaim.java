package io.vertikv.client.lock;

import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;

/**
 * A lock on a name. An odd name is advisory, and needs no right to write.
 *
 * @param key of a row whose own region keeps the lock; null: the first region does
 */
public record LockClaim(long name, Mode mode, Buffer key) {
  /** PostgreSQL's modes, with its conflicts. */
  public enum Mode {
    ACCESS_SHARE(0), ROW_SHARE(1), ROW_EXCLUSIVE(2), SHARE_UPDATE_EXCLUSIVE(3), SHARE(4), SHARE_ROW_EXCLUSIVE(5),
    EXCLUSIVE(6), ACCESS_EXCLUSIVE(7);

    private final int code;

    Mode(int code) { this.code = code; }

    /** True if it conflicts with a lock that a query or a change of rows takes on its table. */
    public boolean isStrong() {
      return code >= SHARE.code;
    }
  }

  public LockClaim(long name, Mode mode) { this(name, mode, null); }

  /** The name is a hash of the key, so the key need not be read again. */
  @Override
  public int hashCode() { return 31 * Long.hashCode(name) + mode.code; }

  @Override
  public boolean equals(Object other) {
    return other instanceof LockClaim claim && name == claim.name && mode == claim.mode
        && (key == null ? claim.key == null : key.equals(claim.key));
  }

  String text() { return HexFormat.of().toHexDigits(name) + mode.code; }
}
