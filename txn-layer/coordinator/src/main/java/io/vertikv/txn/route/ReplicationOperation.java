package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks the region of a key which stores have all that was committed there ({@link io.vertikv.txn.LeaderDuties#copies}), and waits there until they are as many as are wanted.
 *
 * <pre>
 * mark u8 = 0xA8, which no other operation begins with | version u8 = 1 | key sized | wanted varint
 * outcome: version u8 = 1 | end of the region's range sized, empty: none | store varint*
 *      or: version u8 = 2 | end of the range | sets of voters u8 | (voters varint | count varint | store varint*)* | store varint*
 * </pre>
 */
public final class ReplicationOperation implements WaitingOperation, PortableOperation {
  private static final int MARK = 0xA8;
  private static final int VERSION = 1;
  private static final int OUTCOME_WITH_VOTERS = 2;

  private final byte[] key;
  private final int wanted;
  private final Consumer<RegionFailure> end;
  private final Waiter waiter = new Waiter();
  private Set<Long> stores = Set.of();
  private List<VoterCopies> voters = List.of();
  private byte[] rangeEnd = KeyRange.ALL.end();

  /**
   * @param wanted 0: it does not wait
   * @param end    told once; null: it has its outcome
   */
  ReplicationOperation(byte[] key, int wanted, Consumer<RegionFailure> end) {
    this.key = key;
    this.wanted = wanted;
    this.end = end;
  }

  public static boolean isNext(ByteReader in) { return in.remaining() > 0 && in.peek() == MARK; }

  /** One that came from another store and is completed there. */
  public static ReplicationOperation read(ByteReader in) {
    in.u8();
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("a question for copies of version " + version);
    byte[] key = in.sized();
    long wanted = in.varint();
    if (wanted < 0 || wanted > Integer.MAX_VALUE) throw new MalformedBytes("so many copies are wanted: " + wanted);
    in.expectEnd();
    return new ReplicationOperation(key, (int) wanted, failure -> {
      throw new IllegalStateException("a question that came from another node has no end here");
    });
  }

  /** They have all that the region had committed when it was asked. */
  Set<Long> stores() { return stores; }

  /** The voters among these stores. Empty if the leader does not know of {@link Feature#VOTER_COPIES} yet. */
  List<VoterCopies> voters() {
    return voters;
  }

  /** The answer is about all keys from the one that was named to here; empty: to the end of the key space. */
  byte[] rangeEnd() {
    return rangeEnd;
  }

  @Override
  public Waiter waiter() { return waiter; }

  @Override
  public Mode mode() { return Mode.READ; }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(key); }

  /** One that does not wait may run at one leader after the other, and each has a log of its own. */
  @Override
  public void run(Tx tx) {
    Waiter place = wanted == 0 ? new Waiter() : waiter;
    stores = LeaderDuties.of(tx).copies(place, key, wanted);
    voters = tx.supports(Feature.VOTER_COPIES) ? LeaderDuties.of(tx).voterCopies(place) : List.of();
    rangeEnd = tx.region().range().end();
  }

  @Override
  public void writeTo(ByteWriter out) { out.u8(MARK).u8(VERSION).sized(key).varint(wanted); }

  @Override
  public byte[] outcome() {
    ByteWriter out = new ByteWriter().u8(voters.isEmpty() ? VERSION : OUTCOME_WITH_VOTERS).sized(rangeEnd);
    if (!voters.isEmpty()) out.u8(voters.size());
    for (VoterCopies set : voters) {
      out.varint(set.voters()).varint(set.stores().size());
      set.stores().forEach(out::varint);
    }
    stores.forEach(out::varint);
    return out.toByteArray();
  }

  @Override
  public void recall(byte[] outcome) {
    ByteReader in = new ByteReader(outcome);
    int version = in.u8();
    if (version != VERSION && version != OUTCOME_WITH_VOTERS)
      throw new MalformedBytes("an answer about copies of version " + version);
    rangeEnd = in.sized();
    voters = new ArrayList<>();
    for (int sets = version == VERSION ? 0 : in.u8(); sets > 0; sets--) voters.add(readVoters(in));
    stores = new HashSet<>();
    while (in.remaining() > 0) stores.add(in.varint());
  }

  private static VoterCopies readVoters(ByteReader in) {
    long size = in.varint();
    long count = in.varint();
    if (count < 0 || count > size) throw new MalformedBytes(count + " copies among " + size + " voters");
    Set<Long> holders = new HashSet<>();
    for (long read = 0; read < count; read++) holders.add(in.varint());
    return new VoterCopies(size, holders);
  }

  @Override
  public void completed() { end.accept(null); }

  @Override
  public void failed(RegionFailure failure) { end.accept(failure); }

  @Override
  public String toString() { return "a question for copies"; }
}
