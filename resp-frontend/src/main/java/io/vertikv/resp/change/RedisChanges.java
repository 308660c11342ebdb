package io.vertikv.resp.change;

import io.vertikv.resp.datatype.all.DataTypes;
import io.vertikv.resp.eval.LibraryRecord;
import io.vertikv.resp.type.DatabaseNumbers;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyChange;
import io.vertikv.resp.type.RawKeys;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.CommittedWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the log of changes says of a commit: the commands that do the same to a copy. They are made from the rows, not from what clients have sent, so
 * scripts, expiry and transactions over regions need nothing of their own.
 *
 * <pre>
 * version u8 = 1 | {@link WriteCommand}*
 * </pre>
 *
 * What all regions do together is told by the first one that it concerns; so the commands of one timestamp are right in the order of their regions.
 */
public final class RedisChanges {
  public static final ChangeFormat FORMAT = write -> new RedisChanges(write).describe();

  private static final int VERSION = 1;
  private static final byte[] LIBRARIES = RedisKeys.libraries();
  private static final byte[] NOTHING = new byte[0];

  private final CommittedWrite write;
  private final int[] stored;
  private final ByteWriter out = new ByteWriter().u8(VERSION);

  private RedisChanges(CommittedWrite write) {
    this.write = write;
    stored = storedDatabases(write.settings());
  }

  public static List<WriteCommand> decode(byte[] record) {
    ByteReader in = new ByteReader(record);
    if (in.u8() != VERSION) throw new MalformedBytes("changes of an unknown version");
    List<WriteCommand> commands = new ArrayList<>();
    while (in.remaining() > 0) commands.add(WriteCommand.readFrom(in));
    return commands;
  }

  /** By the numbers that clients use; those behind its end stand for themselves. */
  static int[] storedDatabases(SharedSettings settings) {
    return settings.number() == 0 ? new int[0] : DatabaseNumbers.of(settings).toArray();
  }

  static int numberOf(int database, int[] stored) {
    for (int number = 0; number < stored.length; number++) if (stored[number] == database) return number;
    return database;
  }

  private byte[] describe() {
    if (write.region().start().length == 0 && !write.settings().equals(write.settingsBefore())) swaps();
    write.deletedRanges().forEach(this::deleted);
    Tx was = CommitView.before(write);
    Tx is = CommitView.behind(write);
    write.rows().forEach((key, value) -> {
      if (RedisKeys.isOfKey(key)) changed(RedisKeys.keyOf(key), was, is);
      else if (RawKeys.isRaw(key) && RawKeys.isValue(key)) emit(raw(key, value));
      else if (Arrays.equals(key, LIBRARIES)) emit(LibraryRecord.command(value));
    });
    return out.length() == 1 ? NOTHING : out.toByteArray();
  }

  private void emit(WriteCommand command) { command.writeTo(out); }

  private void swaps() {
    int[] before = storedDatabases(write.settingsBefore());
    int[] now = IntStream.range(0, stored.length).map(number -> number < before.length ? before[number] : number)
        .toArray();
    for (int number = 0; number < now.length; number++) {
      int other = numberOf(stored[number], now);
      if (other == number) continue;
      emit(WriteCommand.of(WriteCommand.NO_DATABASE, "SWAPDB", number, other));
      now[other] = now[number];
      now[number] = stored[number];
    }
  }

  private void deleted(KeyRange range) {
    byte[] start = range.start();
    if (range.isEmpty()) return;
    if (RawKeys.isRaw(start)) {
      byte[] end = RawKeys.isRaw(range.end()) ? RawKeys.keyOf(range.end()) : NOTHING;
      emit(WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.DELRANGE", RawKeys.keyOf(start), end));
    } else if (Arrays.equals(start, RedisKeys.first())) {
      emit(WriteCommand.of(WriteCommand.NO_DATABASE, "FLUSHALL"));
    } else if (start.length == RedisKeys.database(0).start().length) {
      emit(WriteCommand.of(numberOf(new ByteReader(start, 1, Short.BYTES).u16(), stored), "FLUSHDB"));
    }
  }

  /** @param value null: it is deleted */
  static WriteCommand raw(byte[] key, byte[] value) {
    if (value == null) return WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.DEL", RawKeys.keyOf(key));
    Header header = Header.decode(value);
    return WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.SET", RawKeys.keyOf(key),
        new Slice(value, header.bodyOffset(), header.bodyLength()),
        header.expires() ? List.of("PXAT", header.expireAtMillis()) : List.of());
  }

  private void changed(Key key, Tx was, Tx is) {
    KeyChange change = new KeyChange(key, numberOf(key.db(), stored), write, was, is, this::emit);
    if (change.after() == null) change.remove();
    else DataTypes.of(change.after()).describe(change);
  }
}
