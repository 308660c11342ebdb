package io.vertikv.redis.sketch;

import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.sparse.EditJournal;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleJoiner;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** How a sketch is copied: as one part, in Redis' form, and as commands of the change feed. Stateless, for any thread. */
public abstract class SketchType implements ModuleType {
  private static final int RDB_VERSION = 0;

  /** Throws MalformedBytes if the form is damaged, and CommandError if the sketch exceeds a limit. */
  protected abstract SketchImage readRdb(ModuleInput in);

  protected abstract void writeRdb(SketchImage image, ModuleOutput out);

  /** For a part that has passed through a client. Throws as {@link #readRdb} does. */
  protected abstract void check(SketchImage image);

  /** The image without what may differ between a sketch and its copy in a Redis. */
  protected SketchImage comparable(SketchImage image) {
    return image;
  }

  /** The sketch need not exist. @throws CommandError WRONGTYPE */
  public final StoredSketch open(Tx tx, Key key) {
    return new StoredSketch(tx, KeyEntry.of(tx, key, tag()), tag());
  }

  /** @throws CommandError WRONGTYPE, or the given one */
  public final StoredSketch existing(Tx tx, Key key, CommandError ifAbsent) {
    KeyEntry entry = KeyEntry.of(tx, key, tag());
    if (!entry.exists()) throw ifAbsent;
    return new StoredSketch(tx, entry, tag());
  }

  /** @param ifPresent is thrown for a key of any type */
  public final StoredSketch absent(Tx tx, Key key, CommandError ifPresent) {
    KeyEntry entry = KeyEntry.of(tx, key);
    if (entry.exists()) throw ifPresent;
    return new StoredSketch(tx, entry, tag());
  }

  @Override
  public String moduleName() { return "bf"; }

  @Override
  public Feature feature() { return Feature.SKETCHES; }

  @Override
  public long rows(Header header) { return Math.ceilDiv(header.size(), SparseBytes.ROW_BYTES); }

  @Override
  public void describe(KeyChange change) {
    change.removeUnlessContinued();
    StoredSketch sketch = open(change.is(), change.key());
    long known = change.hasSameParts() ? open(change.was(), change.key()).edits() : 0;
    if (!EditJournal.replay(change, known, sketch.edits())) describeCopy(change, sketch.image());
    change.emitExpiry();
  }

  /** Emits the commands that replace the copy's value by this one, without a TTL. */
  protected void describeCopy(KeyChange change, SketchImage image) {
    byte[] payload = RdbPayload.encode(ModuleJoiner.whole(this, List.of(image.encode())));
    change.emit("RESTORE", change.key().name(), 0, payload, "REPLACE");
    change.replaced();
  }

  @Override
  public void afterStagedCopy(Tx tx, KeyEntry source, KeyEntry target) { EditJournal.carryOver(tx, source, target); }

  /** Redis' form has the zeros too, which the part leaves out. */
  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    weigh.accept(header.size());
    SketchImage image = open(tx, key).image();
    for (byte[] text : image.texts().values()) weigh.accept(text.length);
    return ModuleJoiner.whole(this, List.of(image.encode()));
  }

  @Override
  public Piece readPiece(Tx tx, Key key, Header header, byte[] position) {
    return new Piece(open(tx, key).image().encode(), null);
  }

  @Override
  public void writePiece(Tx tx, Key key, long index, byte[] bytes) {
    if (index != 0) throw GAP;
    SketchImage image = SketchImage.decode(bytes, length -> {
      tx.execution().spend(length / SparseBytes.ROW_BYTES);
      tx.execution().keep(length);
    });
    check(image);
    StoredSketch sketch = open(tx, key);
    sketch.replaceArray(image.array());
    tx.execution().spend(image.texts().size());
    image.texts().forEach(sketch::setText);
    sketch.save(image.state());
  }

  @Override
  public int rdbVersion() { return RDB_VERSION; }

  @Override
  public void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts) {
    if (rdbVersion != RDB_VERSION) throw BadPayload.unsupported("a sketch in encoding " + rdbVersion);
    SketchImage image;
    try {
      image = readRdb(in);
      check(image);
    } catch (MalformedBytes damage) {
      throw BadPayload.content(damage.getMessage());
    } catch (CommandError refusal) {
      throw BadPayload.unsupported("this sketch (" + refusal.reason() + ")");
    }
    parts.accept(image.encode());
  }

  @Override
  public byte[] comparable(byte[] part) { return comparable(SketchImage.decode(part)).encode(); }

  @Override
  public ModuleForm.Joiner joiner() { return (part, out) -> writeRdb(SketchImage.decode(part), out); }

  /** A string of Redis' form, whose length is known and within the limit. */
  protected static byte[] readArray(ModuleInput in, long length) {
    SketchImage.require(in.beginString() == length);
    return in.read((int) length);
  }
}
