package io.vertikv.redis.sketch.topk;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.redis.sketch.SketchType;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.ValueType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Top-K lists.
 *
 * <pre>
 * Redis' form    k | width | depth | decay | buckets | heap | k items, each with a zero byte at its end
 * heap's entry   fingerprint u32 | length of the item u32 | an address u64 | count u32 | padding u32
 * </pre>
 *
 * Redis ignores the address and the padding. The first entry's padding carries {@link TopKState#draws}.
 */
public final class TopKType extends SketchType {
  private static final ValueType TAG = ValueType.of(13);
  private static final int SAVED_ENTRY_BYTES = 24;
  private static final int SAVED_COUNT_AT = 16;
  private static final int SAVED_DRAWS_AT = 20;

  @Override
  public ValueType tag() { return TAG; }

  @Override
  public String name() { return "TopK-TYPE"; }

  @Override
  public List<CommandSpec> commands() { return new TopKCommands(this).table(); }

  @Override
  public long rows(Header header) {
    TopKState state = TopKState.decode(StoredSketch.stateOf(header));
    return super.rows(header) + Math.min(state.k(), state.itemBytes());
  }

  @Override
  protected SketchImage readRdb(ModuleInput in) {
    TopKState state = TopKState.empty(in.unsigned(), in.unsigned(), in.unsigned(), in.float64());
    byte[] buckets = readArray(in, state.grid().bytes());
    ByteBuffer heap = littleEndian(readArray(in, (long) state.k() * SAVED_ENTRY_BYTES));
    byte[] stored = new byte[state.arrayBytes()];
    ByteBuffer array = littleEndian(stored).put(buckets);
    SortedMap<Integer, byte[]> items = new TreeMap<>();
    for (int place = 0; place < state.k(); place++) {
      int fingerprint = heap.getInt(place * SAVED_ENTRY_BYTES);
      int count = heap.getInt(place * SAVED_ENTRY_BYTES + SAVED_COUNT_AT);
      array.putInt(fingerprint).putInt(count);
      long length = in.beginString() - 1;
      SketchImage.require(length >= 0);
      state = state.with(heap.getInt(SAVED_DRAWS_AT), state.itemBytes() + length);
      byte[] item = Arrays.copyOf(in.read((int) length + 1), (int) length);
      // A free entry is saved like the empty item, but has no fingerprint.
      if (length > 0 || fingerprint != 0 || count != 0) items.put(place, item);
    }
    return new SketchImage(state.encode(), stored, items);
  }

  @Override
  protected void writeRdb(SketchImage image, ModuleOutput out) {
    TopKState state = TopKState.decode(image.state());
    out.unsigned(state.k());
    out.unsigned(state.grid().width());
    out.unsigned(state.grid().depth());
    out.float64(state.decay());
    out.string(Arrays.copyOf(image.array(), state.grid().bytes()));
    ByteBuffer entries = littleEndian(image.array()).position(state.entry(0));
    byte[] saved = new byte[state.k() * SAVED_ENTRY_BYTES];
    ByteBuffer heap = littleEndian(saved);
    for (int place = 0; place < state.k(); place++)
      heap.putInt(entries.getInt()).putInt(item(image, place).length).putLong(0).putInt(entries.getInt()).putInt(0);
    heap.putInt(SAVED_DRAWS_AT, state.draws());
    out.string(saved);
    for (int place = 0; place < state.k(); place++) {
      byte[] item = item(image, place);
      out.string(Arrays.copyOf(item, item.length + 1));
    }
  }

  @Override
  protected void check(SketchImage image) {
    TopKState state = TopKState.decode(image.state());
    SketchImage.require(state.arrayBytes() == image.array().length);
    SketchImage.require(image.texts().isEmpty() || image.texts().lastKey() < state.k());
    SketchImage.require(image.texts().values().stream().mapToLong(item -> item.length).sum() == state.itemBytes());
    ByteBuffer array = littleEndian(image.array());
    for (int place = 0; place < state.k(); place++)
      SketchImage.require(array.getLong(state.entry(place)) == 0 || image.texts().containsKey(place));
  }

  @Override
  protected SketchImage comparable(SketchImage image) {
    TopKState state = TopKState.decode(image.state());
    return image.withState(state.with(0, state.itemBytes()).encode());
  }

  private static byte[] item(SketchImage image, int place) { return image.texts().getOrDefault(place, new byte[0]); }

  private static ByteBuffer littleEndian(byte[] bytes) { return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN); }
}
