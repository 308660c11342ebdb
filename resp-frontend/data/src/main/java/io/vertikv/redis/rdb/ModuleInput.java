package io.vertikv.redis.rdb;

import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The items that a module has saved, each after its kind. All methods throw {@link BadPayload} if the next item is of another kind. */
public final class ModuleInput {
  static final int END = 0;
  /** Redis defines it, but saves signed numbers as {@link #UNSIGNED}. */
  static final int SIGNED = 1;
  static final int UNSIGNED = 2;
  private static final int FLOAT = 3;
  static final int DOUBLE = 4;
  static final int STRING = 5;
  private static final int SKIP_BYTES = 64 << 10;

  private final RdbInput in;
  private final RdbDecoder rdb;
  private IntFunction<byte[]> string;
  private long stringBytesLeft;

  ModuleInput(RdbInput in) {
    this.in = in;
    rdb = new RdbDecoder(in, Long.MAX_VALUE);
  }

  /** Cuts the value of a payload into parts. */
  public static void cut(RdbValue.OfModule value, ModuleForm form, Consumer<byte[]> parts) {
    readWhole(value, items -> form.cut(value.id().version(), items, parts));
  }

  /** @param reader must take all items of the payload's value */
  public static void readWhole(RdbValue.OfModule value, Consumer<ModuleInput> reader) {
    LittleEndian body = LittleEndian.of(value.body());
    ModuleInput items = new ModuleInput(body);
    reader.accept(items);
    items.expect(END);
    body.expectEnd();
  }

  void expect(int kind) {
    if (stringBytesLeft > 0) throw BadPayload.content("a module's string is longer than expected");
    long found = rdb.length();
    if (found != kind) throw BadPayload.content("a module's item of kind " + found + " instead of " + kind);
  }

  /** No further item may follow. */
  public void expectEnd() { expect(END); }

  /** All 64 bits count. */
  public long unsigned() {
    expect(UNSIGNED);
    return rdb.number();
  }

  public long signed() { return unsigned(); }

  public double float64() {
    expect(DOUBLE);
    return Double.longBitsToDouble(in.i64());
  }

  /** Returns its length. The caller then takes all of it with {@link #read}. */
  public long beginString() {
    expect(STRING);
    return openString();
  }

  private long openString() {
    RdbDecoder.LongString next = rdb.longString();
    string = next.bytes();
    return stringBytesLeft = next.length();
  }

  /** The next bytes of the string that was begun. */
  public byte[] read(int count) {
    if (count > stringBytesLeft) throw BadPayload.content("a module's string is shorter than expected");
    stringBytesLeft -= count;
    return string.apply(count);
  }

  /** Skips to the end of the value. True if that was only counts of zero, which is what a module without data saves. */
  public boolean skipRest() {
    boolean empty = true;
    while (true) {
      while (stringBytesLeft > 0) read((int) Math.min(SKIP_BYTES, stringBytesLeft));
      long kind = rdb.length();
      if (kind == END) return empty;
      if (kind == SIGNED || kind == UNSIGNED) {
        empty &= rdb.number() == 0;
        continue;
      }
      empty = false;
      if (kind == FLOAT || kind == DOUBLE) in.raw(kind == FLOAT ? Float.BYTES : Double.BYTES);
      else if (kind == STRING) openString();
      else throw BadPayload.content("a module's value of kind " + kind);
    }
  }
}
