package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.InterceptedTx;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.PortableOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whether clients that wait at one leader are served in the order in which they came. Looks at what is run there, and not at the line that the leader keeps:
 * <ul>
 * <li>who has run and found nothing certainly waits from there on;
 * <li>who takes an element meanwhile, and has asked for it only after that, has passed him;
 * <li>unless he had left: but when he is run there again, he had not.
 * </ul>
 * Leaders that lose their office and regions that split send back who waits, so nothing is said of an order between two leaders: that much
 * docs/reference/redis-commands.md excuses, and no more.
 */
public final class ServiceOrder {
  /** Who comes again tells how long he has waited, by the clock of his store; those of two stores differ by less than this. */
  private static final double CLOCKS_DIFFER = 0.1;

  private final SimScheduler time;
  /** By element: nearly always one. A leader that is none any more may have taken it as well, for nobody. */
  private final Map<String, List<Service>> services = new HashMap<>();
  private final List<Claim> claims = new ArrayList<>();

  public ServiceOrder(SimScheduler time) { this.time = time; }

  private record Passed(Stay stay, int runs) {
    boolean stayed() { return stay.runs > runs; }
  }

  /**
   * @param cameNanos when the one who was served was first run there
   * @param toldNanos how long he had waited elsewhere, as he has told it
   */
  private record Service(List<Passed> passed, long cameNanos, long atNanos, long toldNanos) {
    /** Somebody had certainly waited when this one was asked for. */
    boolean isUnfair(long askedNanos) {
      long doubtNanos = (long) (Math.min(toldNanos, atNanos - askedNanos) * CLOCKS_DIFFER);
      return passed.stream().anyMatch(each -> each.stayed() && each.stay.sinceNanos < askedNanos - doubtNanos);
    }
  }

  private record Claim(String element, String client, long askedNanos) {}

  /** A client has got the element. @param askedNanos when it sent its command */
  public void given(String element, String client, long askedNanos) {
    claims.add(new Claim(element, client, askedNanos));
  }

  /** When nobody waits any more. */
  public void judge() {
    for (Claim claim : claims) {
      // Who came before the client asked was somebody else, served by a leader that was none any more.
      List<Service> taken = services.getOrDefault(claim.element, List.of()).stream()
          .filter(each -> each.cameNanos >= claim.askedNanos).toList();
      boolean unfair = !taken.isEmpty() && taken.stream().allMatch(each -> each.isUnfair(claim.askedNanos));
      SimViolation.check(!unfair, "%s asked at %.3f ms and got %s before somebody who had waited for it by then",
          claim.client, claim.askedNanos / 1e6, claim.element);
    }
  }

  /** For one life of a store. */
  public Place place() { return new Place(); }

  /** Of one life of a store. */
  public final class Place {
    private final Set<Stay> staying = new LinkedHashSet<>();

    /** What comes from other stores. */
    public OperationReader reader(OperationReader reader) {
      return new OperationReader() {
        @Override
        public RegionOperation read(ByteReader in) {
          RegionOperation read = reader.read(in);
          return read instanceof WaitingOperation waiting ? new Stay(Place.this, waiting) : read;
        }

        @Override
        public RegionFailure refusal(RegionOperation read) { return reader.refusal(read); }
      };
    }

    /** What comes from sessions of this one. */
    public RegionGateway door(RegionGateway door) {
      return new ForwardingGateway(door) {
        @Override
        public WaitHandle await(WaitingOperation operation) { return super.await(new Stay(Place.this, operation)); }
      };
    }
  }

  /** An operation that is run where it waits, or travels on. */
  private final class Stay extends ForwardingOperation implements WaitingOperation, PortableOperation {
    private final Place place;
    private Set<Bytes> awaited = Set.of();
    private long cameNanos;
    private long sinceNanos;
    private int runs;

    Stay(Place place, WaitingOperation operation) {
      super(operation);
      this.place = place;
    }

    @Override
    public void run(Tx tx) {
      Set<Bytes> missed = new HashSet<>();
      if (runs++ == 0) cameNanos = time.nowNanos();
      boolean ran = false;
      try {
        operation.run(hearing(tx, missed));
        ran = true;
      } finally {
        // It waits for the disk, or for a transaction that holds where it moves the element: others are served meanwhile.
        if (!ran) place.staying.remove(this);
      }
      if (missed.isEmpty()) takes();
      else waits(missed);
    }

    private void waits(Set<Bytes> keys) {
      awaited = keys;
      if (place.staying.add(this)) sinceNanos = time.nowNanos();
    }

    private void takes() {
      place.staying.remove(this);
      Set<Bytes> wanted = new HashSet<>();
      operation.keys(key -> wanted.add(Bytes.of(key)));
      List<Passed> passed = place.staying.stream().filter(other -> other.awaited.containsAll(wanted))
          .map(other -> new Passed(other, other.runs)).toList();
      Service service = new Service(passed, cameNanos, time.nowNanos(), waiter().waitedNanos());
      for (String element : elements(outcome()))
        services.computeIfAbsent(element, first -> new ArrayList<>()).add(service);
    }

    @Override
    public Waiter waiter() { return ((WaitingOperation) operation).waiter(); }

    @Override
    public void writeTo(ByteWriter out) { ((PortableOperation) operation).writeTo(out); }

    @Override
    public byte[] outcome() { return operation.codec().outcome(); }

    @Override
    public void recall(byte[] outcome) { operation.codec().recall(outcome); }
  }

  /** Tells which keys are awaited. */
  private static Tx hearing(Tx tx, Set<Bytes> awaited) {
    return InterceptedTx.of(tx, "await", arguments -> {
      List<byte[]> keys = ((List<?>) arguments[1]).stream().map(byte[].class::cast).toList();
      keys.forEach(key -> awaited.add(Bytes.of(key)));
      tx.execution().await((Waiter) arguments[0], keys);
      return null;
    });
  }

  /** What BLPOP and its like have taken; what was moved to another list is taken there. */
  private static List<String> elements(byte[] outcome) {
    int figures = 4;
    ByteReader in = new ByteReader(outcome);
    in.u8();
    for (int i = 0; i < figures; i++) in.varint();
    if (!(ReplyCodec.read(in) instanceof RespReply.Array(List<RespReply> items))) return List.of();
    List<RespReply> taken = items.getLast() instanceof RespReply.Array(List<RespReply> several)
        ? several
        : items.subList(1, 2);
    // Generated commands also wait for streams and sorted sets, whose replies are nested.
    if (!taken.stream().allMatch(RespReply.Bulk.class::isInstance)) return List.of();
    return taken.stream().map(each -> text((RespReply.Bulk) each)).toList();
  }

  private static String text(RespReply.Bulk bulk) {
    return new String(bulk.array(), bulk.offset(), bulk.length(), StandardCharsets.UTF_8);
  }
}
