package io.vertikv.resp.acl;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * All users that somebody has defined, by name; the default user may be missing. Immutable.
 *
 * <pre>
 * version u8 = 1 | number varint | count varint | {@link User}*
 * </pre>
 *
 * @param number rises with each change. 0: there was none, and each node goes by its configuration
 */
public record UserTable(long number, SortedMap<String, User> users) {
  static final UserTable NONE = new UserTable(0, Collections.emptySortedMap());
  /** Each change sends all of it to each node. */
  public static final int BYTES_MAX = 1 << 20;
  public static final CommandError TOO_LARGE = new CommandError(
      "ERR the rules of all users together may take " + BYTES_MAX + " bytes");
  private static final int VERSION = 1;

  /** Without reading the users. */
  static long numberOf(byte[] record) { return begin(record).varint(); }

  static UserTable decode(CommandCatalog catalog, byte[] record) {
    ByteReader in = begin(record);
    long number = in.varint();
    SortedMap<String, User> users = new TreeMap<>();
    for (long left = in.varint(); left > 0; left--) {
      User user = User.readFrom(catalog, in);
      users.put(user.name(), user);
    }
    in.expectEnd();
    return new UserTable(number, users);
  }

  private static ByteReader begin(byte[] record) {
    ByteReader in = new ByteReader(record);
    if (in.u8() != VERSION) throw new MalformedBytes("not users of version " + VERSION);
    return in;
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(number).varint(users.size());
    for (User user : users.values()) out.raw(user.encoded());
    return out.toByteArray();
  }

  /** The next table: a copy, with the change. */
  public UserTable next(Consumer<UserTable> change) {
    UserTable next = new UserTable(number + 1, new TreeMap<>(users));
    change.accept(next);
    return next;
  }
}
