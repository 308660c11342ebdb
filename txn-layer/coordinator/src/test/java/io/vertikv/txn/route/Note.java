package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.OutcomeCodec;
import io.vertikv.txn.route.wire.PortableOperation;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** An operation that is only a text: whoever runs it writes it down. */
public class Note implements RegionOperation, OutcomeCodec {
  final String text;
  private final Mode mode;
  private final Lane lane;
  public RegionFailure failure;
  String result;
  private String ran;
  /** Where it is sent from: that the key s lies under s, and no more under a. */
  private BooleanSupplier knows = () -> true;
  public boolean over;
  /** As a session does, which submits its next commands within that call. */
  Runnable whenCompleted = () -> {};
  Runnable whenFailed = () -> {};

  private Note(Mode mode, String text, Lane lane) {
    this.mode = mode;
    this.text = text;
    this.lane = lane;
  }

  /** One that can travel. */
  public static final class Portable extends Note implements PortableOperation {
    private final long laneNumber;
    private final boolean anyReplica;
    private Portable(Mode mode, String text, Lane lane, long laneNumber, boolean anyReplica) {
      super(mode, text, lane);
      this.laneNumber = laneNumber;
      this.anyReplica = anyReplica;
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(mode().ordinal()).raw(text.getBytes(StandardCharsets.UTF_8)); }

    @Override
    public long laneNumber() { return laneNumber; }

    @Override
    public boolean anyReplica() { return anyReplica; }
  }

  /** One that is sent as a wait, and is served at once. Its text ends with a question mark. */
  static final class Waiting extends Note implements PortableOperation, WaitingOperation {
    private final Waiter place = new Waiter("note", false, 0);

    Waiting(String text) { super(Mode.READ, text, null); }

    @Override
    public void writeTo(ByteWriter out) { out.u8(mode().ordinal()).raw(text.getBytes(StandardCharsets.UTF_8)); }

    @Override
    public Waiter waiter() { return place; }
  }

  public static Portable write(String text) { return new Portable(Mode.WRITE, text, null, 0, false); }

  static Portable write(String text, Lane lane) { return on(Mode.WRITE, text, lane, 1, false); }

  public static Portable read(String text) { return new Portable(Mode.READ, text, null, 0, false); }

  public static Portable inLane(Mode mode, String text, Lane lane, long number) {
    return new Portable(mode, text, lane, number, false);
  }

  /** One on keys: its text begins with their letters, and a dot. */
  static Portable on(Mode mode, String text, Lane lane, long number, boolean anyReplica) {
    return new Portable(mode, text, lane, number, anyReplica);
  }

  static Portable anywhere(String text, Lane lane) { return new Portable(Mode.READ, text, lane, 1, true); }

  /** The same, where the key s lay under a until its sender knows better. */
  static Portable settled(Mode mode, String text, Lane lane, BooleanSupplier knows) {
    Portable note = on(mode, text, lane, 1, false);
    ((Note) note).knows = knows;
    return note;
  }

  /** One that cannot travel. */
  static Note bound(Mode mode, String text) { return new Note(mode, text, null); }

  static Note bound(Mode mode, String text, Lane lane) { return new Note(mode, text, lane); }

  static RegionOperation decode(ByteReader in) {
    int mode = in.u8();
    if (mode >= Mode.values().length) throw new MalformedBytes("no mode " + mode);
    String text = new String(in.rest(), StandardCharsets.UTF_8);
    return text.endsWith("?") ? new Waiting(text) : new Note(Mode.values()[mode], text, null);
  }

  @Override
  public Mode mode() { return mode; }

  @Override
  public void keys(Consumer<byte[]> each) {
    int dot = text.indexOf('.');
    for (int i = 0; i < dot; i++) {
      char key = text.charAt(i);
      each.accept(new byte[]{(byte) (key == 's' && !knows.getAsBoolean() ? 'a' : key)});
    }
  }

  /** The transaction of these tests writes down texts. */
  @Override
  public void run(Tx tx) { ran = ((Notebook.Page) tx).write(text, mode); }

  @Override
  public byte[] outcome() { return ran.getBytes(StandardCharsets.UTF_8); }

  @Override
  public void recall(byte[] outcome) { ran = new String(outcome, StandardCharsets.UTF_8); }

  @Override
  public void completed() {
    end();
    result = ran;
    whenCompleted.run();
  }

  @Override
  public void failed(RegionFailure why) {
    end();
    failure = why;
    whenFailed.run();
  }

  private void end() {
    if (over) throw new IllegalStateException(text + " has a second end");
    over = true;
  }

  /** The text says so. A note that ends with a star does need other keys; one with an exclamation mark only stands alone. */
  @Override
  public boolean is(OperationTrait trait) {
    return trait == OperationTrait.MAY_NEED_OTHER_KEYS && (text.endsWith("*") || text.endsWith("!"))
        || trait == OperationTrait.COVERS_RANGE && text.endsWith("~")
        || trait == OperationTrait.PART_OF_FAN_OUT && text.endsWith("+");
  }

  @Override
  public Lane lane() { return lane; }

  @Override
  public String toString() { return text; }
}
