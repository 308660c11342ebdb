package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.Origin;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What stores say to each other about changed keys.
 *
 * <pre>
 * request   kind u8 = 15 | version u8 = 1 | what u8 | ...
 *   1 ASK       life u64 of the sender: from now on it wants to hear of all keys that are changed there
 *   2 CHANGES   life u64 that has asked | count varint | change*
 *   3 LISTEN    life u64 | sequence varint | digest of the directories u64 | count varint | prefix sized*: as ASK, but only for the keys
 *               with these prefixes and those that the sender subscribes to
 *   change      form u8: 1 these keys, 2 all there are, 3 perhaps some, 4 these keys, by a script, 5 dropped keys, 6 a range |
 *               store u64, 0 without a known origin | client u64 |
 *               of forms 1, 4 and 5: count varint | name sized*
 *               of form 6: start sized | end sized | swapped u8
 * answer    version u8 = 1 |
 *   to 1, 3     life u64 of the store | unbroken u64: as long as both stay the same, nothing was left out |
 *               count varint | store u64*: those that it does not reach
 * </pre>
 *
 * LISTEN needs {@link io.vertikv.store.version.Feature#KEY_DIRECTORIES}, and forms 5 and 6 go only to a store that has sent it.
 */
final class TrackingWire {
  private static final int VERSION = 1;
  private static final int ASK = 1;
  private static final int CHANGES = 2;
  private static final int LISTEN = 3;
  private static final int NAMES = 1;
  private static final int ALL = 2;
  private static final int PERHAPS = 3;
  /** No origin has a script before {@link io.vertikv.store.version.Feature#REPORTED_SCRIPTS}, so older nodes never get this form. */
  private static final int NAMES_OF_SCRIPT = 4;
  private static final int DROPPED = 5;
  private static final int RANGE = 6;

  static final byte[] TAKEN = {VERSION};

  sealed interface Body permits Listen, Changes {}

  /**
   * What a store wants to hear of.
   *
   * @param sequence rises within a life whenever the digest or the prefixes change
   * @param digest   see {@link Directories#digest}
   */
  record Listen(long life, long sequence, long digest, List<Bytes> prefixes) implements Body {
    static final List<Bytes> ALL_KEYS = List.of(Bytes.EMPTY);

    /** Of a store that uses no directories. */
    static Listen toAllKeys(long life) {
      return new Listen(life, 0, Directories.NONE.digest(), ALL_KEYS);
    }

    boolean usesDirectories() { return digest != Directories.NONE.digest(); }
  }

  record Changes(long life, List<Invalidation> changes) implements Body {}

  /** Of one who tells. */
  record Continuity(long life, long unbroken, Set<Long> unreached) {
    boolean continues(Continuity before) {
      return before != null && life == before.life && unbroken == before.unbroken;
    }
  }

  private TrackingWire() {}

  private static ByteWriter begin(int what) {
    return new ByteWriter().u8(RequestKind.TRACKING.code()).u8(VERSION).u8(what);
  }

  static byte[] ask(Listen listen) {
    if (!listen.usesDirectories()) return begin(ASK).u64(listen.life).toByteArray();
    ByteWriter out = begin(LISTEN).u64(listen.life).varint(listen.sequence).u64(listen.digest);
    writeNames(out, listen.prefixes);
    return out.toByteArray();
  }

  /** @param self where the changes were made */
  static byte[] changes(long life, List<Invalidation> changes, long self) {
    ByteWriter out = begin(CHANGES).u64(life).varint(changes.size());
    for (Invalidation each : changes) writeInvalidation(out, each, self);
    return out.toByteArray();
  }

  static void writeInvalidation(ByteWriter out, Invalidation invalidation, long self) {
    switch (invalidation) {
      case ChangedKeys change -> {
        Origin origin = change.origin();
        long store = origin == null ? 0 : origin.store() == 0 ? self : origin.store();
        out.u8(formOf(change)).u64(store).u64(origin == null ? 0 : origin.client());
        if (!change.isAll()) writeNames(out, change.names());
      }
      case DroppedKeys(List<Bytes> names) -> writeNames(out.u8(DROPPED).u64(0).u64(0), names);
      case UncertainRange(KeyRange range, boolean swapped) ->
        out.u8(RANGE).u64(0).u64(0).sized(range.start()).sized(range.end()).u8(swapped ? 1 : 0);
    }
  }

  static void writeNames(ByteWriter out, List<Bytes> names) {
    out.varint(names.size());
    for (Bytes name : names) out.sized(name.array());
  }

  private static int formOf(ChangedKeys change) {
    if (change == ChangedKeys.PERHAPS) return PERHAPS;
    if (change.isAll()) return ALL;
    return change.origin() != null && change.origin().hasScript() ? NAMES_OF_SCRIPT : NAMES;
  }

  static byte[] vouched(Continuity now) {
    ByteWriter out = new ByteWriter().u8(VERSION).u64(now.life).u64(now.unbroken).varint(now.unreached.size());
    for (long store : now.unreached) out.u64(store);
    return out.toByteArray();
  }

  static Continuity vouched(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    version(in);
    long life = in.u64();
    long unbroken = in.u64();
    Set<Long> unreached = new HashSet<>();
    for (long left = in.count(); left > 0; left--) unreached.add(in.u64());
    in.expectEnd();
    return new Continuity(life, unbroken, unreached);
  }

  /** @param self who reads it */
  static Body read(byte[] payload, long self) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    version(in);
    int what = in.u8();
    Body read = switch (what) {
      case ASK -> Listen.toAllKeys(in.u64());
      case LISTEN -> new Listen(in.u64(), in.varint(), in.u64(), readNames(in));
      case CHANGES -> new Changes(in.u64(), in.list(in.count(), item -> readInvalidation(item, self)));
      default -> throw new MalformedBytes("unknown kind of tracking message: " + what);
    };
    in.expectEnd();
    return read;
  }

  static Invalidation readInvalidation(ByteReader in, long self) {
    int form = in.u8();
    long store = in.u64();
    long client = in.u64();
    Origin origin = store == 0 ? null : new Origin(store == self ? 0 : store, client, null, form == NAMES_OF_SCRIPT);
    return switch (form) {
      case NAMES, NAMES_OF_SCRIPT -> new ChangedKeys(origin, readNames(in));
      case ALL -> ChangedKeys.all(origin);
      case PERHAPS -> ChangedKeys.PERHAPS;
      case DROPPED -> new DroppedKeys(readNames(in));
      case RANGE -> new UncertainRange(new KeyRange(in.sized(), in.sized()), in.u8() != 0);
      default -> throw new MalformedBytes("unknown form of a change: " + form);
    };
  }

  static List<Bytes> readNames(ByteReader in) { return in.list(in.count(), item -> Bytes.of(item.sized())); }

  private static void version(ByteReader in) {
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("version " + version + " of a tracking message");
  }
}
