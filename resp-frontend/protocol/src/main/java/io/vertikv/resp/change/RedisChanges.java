package io.vertikv.resp.change;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.large.StagedValue;
import io.vertikv.redis.index.CatalogDiff;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.eval.LibraryRecord;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.Tx;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.region.RegionConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What the log of changes says of a commit: the commands that do the same to a copy. They are made from the rows, not from what clients have sent, so
 * scripts, expiry and transactions over regions need nothing of their own.
 *
 * <p>What all regions do together is emitted by the first one that it concerns, so the commands of one timestamp are
 * right in the order of their regions.
 */
public final class RedisChanges {
  /**
   * All in bytes.
   *
   * @param record a {@link ChangeRecord} ends with the command that reaches this size
   * @param staged the rows of a commit's staged values that are emitted as elements; other values come as a command
   * @param work   the memory for the description of one key; above it the changes are not recorded
   */
  public record Limits(int record, long staged, long work) {
    /** A copy or union that is small enough for an ordinary transaction comes as elements, even if it was staged. */
    public static Limits of(RegionConfig config) {
      return new Limits(RECORD_BYTES, Math.min(config.entryBytesMax(), config.workBytesMax()), config.workBytesMax());
    }
  }

  private static final int RECORD_BYTES = 256 << 10;
  private static final byte[] LIBRARIES = RedisKeys.libraries();

  private final CommittedWrite write;
  private final Limits limits;
  private final Consumer<byte[]> records;
  private final int[] stored;
  private final List<StagedChange> staged = new ArrayList<>(0);
  /** The commands that wait. The records of a large commit share its buffer, which then grows only once. */
  private final ByteWriter out = new ByteWriter();
  private long stagedBytes;

  private RedisChanges(CommittedWrite write, Limits limits, Consumer<byte[]> records) {
    this.write = write;
    this.limits = limits;
    this.records = records;
    stored = storedDatabases(write.settings());
  }

  public static ChangeFormat format(Limits limits) {
    return new ChangeFormat() {
      @Override
      public void describe(CommittedWrite write, Consumer<byte[]> records) {
        new RedisChanges(write, limits, records).describe();
      }

      @Override
      public boolean haveSameLayout(SharedSettings before, SharedSettings after) {
        return KeySpaces.UNITS.haveSameLayout(before, after);
      }
    };
  }

  /** By the numbers that clients use; those behind its end stand for themselves. */
  static int[] storedDatabases(SharedSettings settings) {
    return settings.number() == 0 ? new int[0] : DatabaseNumbers.of(settings).toArray();
  }

  static int numberOf(int database, int[] stored) {
    for (int number = 0; number < stored.length; number++) if (stored[number] == database) return number;
    return database;
  }

  private void describe() {
    if (write.region().start().length == 0 && !write.settings().equals(write.settingsBefore())) swaps();
    write.deletedRanges().forEach(this::deleted);
    CommitView was = CommitView.before(write, limits.work);
    CommitView is = CommitView.behind(write, limits.work);
    write.rows().forEach((key, value) -> {
      if (RedisKeys.isOfKey(key)) changed(RedisKeys.keyOf(key), value == null ? null : Header.decode(value), was, is);
      else if (Arrays.equals(key, LIBRARIES)) emit(LibraryRecord.command(value));
      else if (RedisKeys.isCatalog(key)) catalogChanged(key, value);
      else emit(KeySpaces.of(key).commandForChange(key, value, write.before()));
      was.dropKept();
      is.dropKept();
    });
    if (out.length() > 0) endRecord();
    if (!staged.isEmpty()) records.accept(ChangeRecord.of(staged));
  }

  /** @param command null: there is nothing to emit */
  private void emit(WriteCommand command) {
    if (command == null) return;
    if (out.length() == 0) out.u8(ChangeRecord.PLAIN);
    command.writeTo(out);
    if (out.length() >= limits.record) endRecord();
  }

  private void endRecord() {
    byte[] record = out.toByteArray();
    out.clear();
    records.accept(record);
  }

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
    if (!range.isEmpty()) emit(KeySpaces.of(range.start()).deletionOf(range, database -> numberOf(database, stored)));
  }

  /** @param after null: the last index is dropped */
  private void catalogChanged(byte[] row, byte[] after) {
    CatalogDiff.between(numberOf(RedisKeys.databaseAt(row), stored), IndexCatalog.decode(write.before().get(row)),
        IndexCatalog.decode(after)).forEach(this::emit);
  }

  /** For a row that is not the header of a Redis key; see {@link KeySpace#commandFor}. */
  static WriteCommand commandFor(byte[] row, byte[] value) {
    return Arrays.equals(row, LIBRARIES) ? LibraryRecord.command(value) : KeySpaces.of(row).commandFor(row, value);
  }

  /** @param after null: the key is deleted */
  private void changed(Key key, Header after, Tx was, Tx is) {
    StagedValue made = stagedValue(key, after, was);
    boolean whole = made != null && fitsAsElements(key, made.header(), was);
    Tx base = made == null || whole ? was : asCommand(key, made);
    KeyChange change = new KeyChange(key, numberOf(key.db(), stored), after, write, base, is, this::emit);
    if (whole) change.replaceByStagedValue();
    if (change.after() == null) change.remove();
    else DataTypes.of(change.after()).describe(change);
  }

  /** What the commit has put under the key; null: it has taken over no staged rows. */
  private StagedValue stagedValue(Key key, Header after, Tx was) {
    if (after == null || !after.encoding().hasParts() || after.generation() > 0) return null;
    byte[] stageKey = RedisKeys.stage(key, after.generation());
    StageRecord stage = write.rows().containsKey(stageKey) ? StageRecord.decode(was.get(stageKey)) : null;
    return stage == null || !stage.hasRows() ? null : StagedValue.decode(stage.result());
  }

  /** Emitting gigabytes would hold up the region and the feed. */
  private boolean fitsAsElements(Key key, Header header, Tx was) {
    stagedBytes += DataTypes.of(header).describedBytes(header);
    try (Cursor rows = was.scan(RedisKeys.elements(key, header.generation()), Direction.FORWARD)) {
      while (stagedBytes <= limits.staged && rows.next()) stagedBytes += rows.key().length + rows.value().length;
    }
    return stagedBytes <= limits.staged;
  }

  /** Returns the state from which the commit's rows lead to the key's new value. */
  private Tx asCommand(Key key, StagedValue made) {
    int[] before = storedDatabases(write.settingsBefore());
    staged.add(new StagedChange(new WriteCommand(numberOf(made.origin().db(), before), made.origin().words()),
        numberOf(key.db(), before), key.name()));
    return CommitView.before(write, limits.work, key, made.header());
  }
}
