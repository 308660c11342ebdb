package io.vertikv.resp.change;

import io.vertikv.resp.datatype.all.DataTypes;
import io.vertikv.resp.datatype.large.StagedValue;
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
import io.vertikv.txn.StageRecord;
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
 * version u8 = 2 | count varint | {@link StagedChange}* | {@link WriteCommand}*
 * </pre>
 *
 * What all regions do together is told by the first one that it concerns; so the commands of one timestamp are right in the order of their regions.
 */
public final class RedisChanges {
  public static final ChangeFormat FORMAT = write -> new RedisChanges(write).describe();

  private static final int VERSION = 1;
  private static final int WITH_STAGED = 2;
  private static final byte[] LIBRARIES = RedisKeys.libraries();
  private static final byte[] NOTHING = new byte[0];

  private final CommittedWrite write;
  private final int[] stored;
  private final ByteWriter out = new ByteWriter().u8(VERSION);
  private final List<StagedChange> staged = new ArrayList<>(0);

  private RedisChanges(CommittedWrite write) {
    this.write = write;
    stored = storedDatabases(write.settings());
  }

  /** The commands of one commit. @param records in the order of their regions */
  public static List<WriteCommand> decode(long ts, List<byte[]> records) {
    List<StagedChange> staged = new ArrayList<>(0);
    List<WriteCommand> commands = new ArrayList<>();
    for (byte[] record : records) {
      ByteReader in = new ByteReader(record);
      int version = in.u8();
      if (version != VERSION && version != WITH_STAGED) throw new MalformedBytes("changes of an unknown version");
      for (long left = version == VERSION ? 0 : in.varint(); left > 0; left--) staged.add(StagedChange.readFrom(in));
      while (in.remaining() > 0) commands.add(WriteCommand.readFrom(in));
    }
    commands.addAll(0, StagedChange.commands(ts, staged));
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
    if (staged.isEmpty()) return out.length() == 1 ? NOTHING : out.toByteArray();
    ByteWriter record = new ByteWriter().u8(WITH_STAGED).varint(staged.size());
    for (StagedChange change : staged) change.writeTo(record);
    return record.raw(out.toByteArray(), 1, out.length() - 1).toByteArray();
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

  /** The state from which the commit's rows lead to the key's new value: the staged value, if the commit has taken one over. */
  private Tx base(Key key, Tx was) {
    byte[] value = write.rows().get(key.header());
    Header after = value == null ? null : Header.decode(value);
    if (after == null || !after.encoding().hasParts() || after.generation() > 0) return was;
    byte[] stageKey = RedisKeys.stage(key, after.generation());
    StageRecord stage = write.rows().containsKey(stageKey) ? StageRecord.decode(was.get(stageKey)) : null;
    if (stage == null || !stage.hasRows()) return was;
    StagedValue made = StagedValue.decode(stage.result());
    int[] before = storedDatabases(write.settingsBefore());
    staged.add(new StagedChange(new WriteCommand(numberOf(made.origin().db(), before), made.origin().words()),
        numberOf(key.db(), before), key.name()));
    return CommitView.before(write, key, made.header());
  }

  private void changed(Key key, Tx was, Tx is) {
    KeyChange change = new KeyChange(key, numberOf(key.db(), stored), write, base(key, was), is, this::emit);
    if (change.after() == null) change.remove();
    else DataTypes.of(change.after()).describe(change);
  }
}
