package io.vertikv.redis.suggest;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.Crc64;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * How a dictionary is copied: as parts, in Redis' form, and as commands of the change feed.
 *
 * <pre>
 * Redis' form, where each string ends with a zero byte:  count | (text | score | payload, since 1 | documents, since 2)*
 * </pre>
 */
public final class SuggestionType implements ModuleType {
  private static final int WITH_PAYLOADS = 1;
  private static final int WITH_DOCUMENTS = 2;
  /** Of a payload in Redis' form, which is read into memory as a whole. */
  private static final int STRING_BYTES_MAX = 64 << 20;
  private static final byte[] NOTHING = new byte[0];

  @Override
  public ValueType tag() { return SuggestionRows.TAG; }

  @Override
  public String name() { return "trietype0"; }

  @Override
  public String moduleName() { return "search"; }

  @Override
  public Feature feature() { return Feature.SEARCH; }

  @Override
  public List<CommandSpec> commands() { return SuggestionCommands.TABLE; }

  @Override
  public long rows(Header header) { return header.size(); }

  /** A position is the place of the part's first entry. */
  @Override
  public Piece readPiece(Tx tx, Key key, Header header, byte[] position) {
    SuggestionRows rows = SuggestionRows.find(tx, key);
    Suggestion.PartWriter part = new Suggestion.PartWriter();
    try (Cursor cursor = rows.scan(NOTHING, position)) {
      while (cursor.next()) {
        byte[] place = rows.placeOf(cursor.key());
        if (part.isFull()) return new Piece(part.finish(), place);
        part.add(Suggestion.ofRow(Suggestion.textAt(place), cursor.value()));
      }
    }
    return new Piece(part.finish(), null);
  }

  @Override
  public void writePiece(Tx tx, Key key, long index, byte[] bytes) {
    List<Suggestion> part = Suggestion.ofPart(bytes);
    SuggestionRows rows = SuggestionRows.open(tx, key);
    if (index > rows.parts()) throw GAP;
    if (index < rows.parts()) return;
    rows.putPart(part);
    rows.save();
  }

  /** All versions of the module read this one. */
  @Override
  public int rdbVersion() { return WITH_PAYLOADS; }

  @Override
  public void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts) {
    if (rdbVersion > WITH_DOCUMENTS) throw BadPayload.unsupported("suggestions in encoding " + rdbVersion);
    Suggestion.PartWriter part = new Suggestion.PartWriter();
    for (long left = in.unsigned(); left != 0; left--) {
      Suggestion next = new Suggestion(string(in), (float) in.float64(),
          rdbVersion >= WITH_PAYLOADS ? string(in) : NOTHING);
      if (rdbVersion >= WITH_DOCUMENTS) in.unsigned();
      if (!Suggestion.isStorable(next.text()) || Float.isNaN(next.score()))
        throw BadPayload.unsupported("a suggestion that is empty, too long or without a score");
      if (part.isFull()) {
        parts.accept(part.finish());
        part = new Suggestion.PartWriter();
      }
      part.add(next);
    }
    parts.accept(part.finish());
  }

  private static byte[] string(ModuleInput in) {
    long length = in.beginString();
    if (length == 0) throw BadPayload.content("a string of a suggestion has no end");
    if (length > STRING_BYTES_MAX)
      throw BadPayload.unsupported("a payload of more than " + STRING_BYTES_MAX + " bytes");
    byte[] string = in.read((int) length - 1);
    in.read(1);
    return string;
  }

  /** Redis saves the entries in an order that depends on their history, so this is a sum over them. */
  @Override
  public long nextChecksum(long checksum, byte[] part) {
    long sum = checksum;
    for (Suggestion entry : Suggestion.ofPart(part)) {
      ByteWriter bytes = new ByteWriter();
      entry.writeTo(bytes);
      sum += Crc64.next(-1, bytes.buffer(), 0, bytes.length());
    }
    return sum;
  }

  @Override
  public ModuleForm.Joiner joiner() {
    return new ModuleForm.Joiner() {
      private long count;
      private boolean hasBegun;

      @Override
      public void measure(byte[] part) { count += Suggestion.ofPart(part).size(); }

      @Override
      public void write(byte[] part, ModuleOutput out) {
        if (!hasBegun) out.unsigned(count);
        hasBegun = true;
        for (Suggestion entry : Suggestion.ofPart(part)) {
          out.string(Arrays.copyOf(entry.text(), entry.text().length + 1));
          out.float64(entry.score());
          out.string(Arrays.copyOf(entry.payload(), entry.payload().length + 1));
        }
      }
    };
  }

  /** The removal of the last entry deletes the key and its TTL. So additions come first, and removals last. */
  @Override
  public void describe(KeyChange change) {
    change.removeUnlessContinued();
    byte[] name = change.key().name();
    if (change.after().size() == 0 && !change.hasSameParts()) change.emit(SuggestionCommands.ADD, name, "", 0);
    change.eachElement((row, value) -> {
      if (value != null) describeEntry(change, row, Suggestion.ofRow(textOf(change, row), value));
    });
    if (change.hasSameParts()) change.elements().forEach((row, value) -> {
      if (value == null && change.was().get(row) != null)
        change.emit(SuggestionCommands.DELETE, name, textOf(change, row));
    });
    change.emitExpiry();
  }

  private static byte[] textOf(KeyChange change, byte[] row) {
    return Suggestion.textAt(RedisKeys.withinPart(change.key(), row));
  }

  private static void describeEntry(KeyChange change, byte[] row, Suggestion entry) {
    byte[] name = change.key().name();
    // FT.SUGADD never takes a payload away.
    boolean losesPayload = entry.payload().length == 0 && change.hasSameParts()
        && change.was().get(row) instanceof byte[] old && Suggestion.ofRow(entry.text(), old).payload().length > 0;
    if (losesPayload) change.emit(SuggestionCommands.DELETE, name, entry.text());
    // Only an increment can lead to the score 0.
    change.emit(SuggestionCommands.ADD, name, entry.text(), Numbers.text(entry.score() == 0 ? 1.0 : entry.score()),
        entry.payload().length == 0 ? List.of() : List.of("PAYLOAD", entry.payload()));
    if (entry.score() == 0) change.emit(SuggestionCommands.ADD, name, entry.text(), -1, "INCR");
    if (losesPayload && change.after().expires()) change.emit("PEXPIREAT", name, change.after().expireAtMillis());
  }
}
