package io.vertikv.resp.acl;

import io.vertikv.resp.reply.CommandError;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import io.vertikv.txn.region.RegionGateway;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the users the same on all nodes. A change is a transaction on one record ({@link UserRecord}); the node that has made it tells the others before it
 * answers. Two stores that talk to each other go by the newer of their tables from then on, so one that was away catches up. Each keeps a copy on its
 * disk, written before it holds: whom a node has shut out, it never lets in again, also not after a restart without a majority. A node without a copy lets
 * nobody in until it has heard of the table.
 *
 * <p>Only for its loop, but for {@link #change}.
 *
 * <pre>
 * request   kind u8 = 17 | the sender's {@link UserTable}; nothing: it has none
 * answer    version u8 = 1 | number + 1 varint, 0: it has none | the table, if it is newer
 * </pre>
 */
public final class SharedUsers implements RequestDispatcher.RequestHandler {
  private static final int VERSION = 1;
  private static final long UNKNOWN = -1;
  private static final long ANSWER_NANOS = 1_000_000_000L;
  private static final long AGAIN_MILLIS = 100;
  /** A node may have died between a change and telling of it. */
  private static final int LOOKS_PER_READING = 10;

  /** This node's copy of the table. */
  @FunctionalInterface
  public interface Copy {
    /** Replaces it, whole or not at all. @param done runs on any thread once it is durable, or has failed and was logged */
    void write(byte[] record, Runnable done);
  }

  private final Access access;
  private final Loop home;
  private final Transport transport;
  private final UserRecord record;
  private final Copy copy;
  /** The number that each of the others has, as far as it has answered. */
  private final Map<Long, Long> others = new TreeMap<>();
  /** The newest table that is not in force yet; null: none. */
  private UserTable coming;
  private List<Runnable> waiting = new ArrayList<>();
  private boolean writes;
  private boolean reads;
  /** A change may have been made of which nobody has told. */
  private boolean doubts;
  private boolean stopped;
  private long looks;

  /**
   * @param regions   on the home loop
   * @param transport of the home loop; null: there is nobody else
   * @param kept      what the copy holds; null: this node has never heard of the table
   */
  public SharedUsers(Access access, Loop home, RegionGateway regions, Transport transport, Copy copy, byte[] kept) {
    this.access = access;
    this.home = home;
    this.transport = transport;
    this.record = new UserRecord(access, regions);
    this.copy = copy;
    access.adopt(kept == null ? null : UserTable.decode(access.catalog(), kept));
    access.share(this);
  }

  /** The copy of a node that knows that no user was ever defined. */
  public static byte[] none() {
    return UserTable.NONE.encode();
  }

  private long number() { return access.state().table() == null ? UNKNOWN : access.state().table().number(); }

  public boolean isKnown() { return number() != UNKNOWN; }

  /** Once regions may serve. @param tried runs when the record was read, or could not be */
  public void start(Runnable tried) {
    read(tried);
  }

  public void stop() { stopped = true; }

  private void read(Runnable then) {
    reads = true;
    doubts = false;
    record.read(outcome -> {
      reads = false;
      doubts |= outcome.table() == null;
      if (outcome.table() != null) adopt(outcome.table(), then);
      else then.run();
      if (outcome.table() == null && !isKnown()) home.schedule(AGAIN_MILLIS, this::readIfInDoubt);
    });
  }

  private void readIfInDoubt() { if (doubts && !reads && !stopped) read(() -> {}); }

  /** Any thread. @param told on the caller's loop, when all have it who answer within a second; null: it is done */
  public void change(Consumer<UserTable> change, Loop caller, Consumer<CommandError> told) {
    home.execute(() -> record.change(change, outcome -> {
      Runnable over = () -> caller.execute(() -> told.accept(outcome.failure()));
      doubts |= outcome.table() == null;
      if (outcome.table() == null) over.run();
      else adopt(outcome.table(), () -> tellAll(over));
    }));
  }

  /** @param then runs when it is in force, or a newer one */
  private void adopt(UserTable table, Runnable then) {
    if (table.number() <= number()) {
      then.run();
      return;
    }
    if (coming == null || table.number() > coming.number()) coming = table;
    waiting.add(then);
    if (!writes) write();
  }

  private void write() {
    UserTable written = coming;
    List<Runnable> served = waiting;
    waiting = new ArrayList<>();
    writes = true;
    copy.write(written.encode(), () -> home.execute(() -> {
      writes = false;
      access.adopt(written);
      if (coming == written) {
        coming = null;
        served.addAll(waiting);
        waiting.clear();
      } else {
        write();
      }
      served.forEach(Runnable::run);
    }));
  }

  /** Once a second. @param members all other stores that understand this */
  public void look(Collection<Long> members) {
    doubts |= number() > 0 && ++looks % LOOKS_PER_READING == 0;
    readIfInDoubt();
    others.keySet().retainAll(members);
    for (long store : members)
      if (!Objects.equals(others.putIfAbsent(store, UNKNOWN), number()) || !isKnown()) tell(store, () -> {});
    if (!members.isEmpty()) transport.flush();
  }

  /** There is a new connection with the store, which may have begun anew. */
  public void connected(long store) {
    if (others.replace(store, UNKNOWN) == null) return;
    tell(store, () -> {});
    transport.flush();
  }

  private void tellAll(Runnable then) {
    int[] open = {others.size() + 1};
    Runnable heard = () -> {
      if (--open[0] == 0) then.run();
    };
    for (long store : List.copyOf(others.keySet())) tell(store, heard);
    if (!others.isEmpty()) transport.flush();
    heard.run();
  }

  private void tell(long store, Runnable over) {
    ByteWriter out = new ByteWriter().u8(RequestKind.USERS.code());
    if (isKnown()) out.raw(shareable());
    transport.request(store, out.toByteArray(), home.nanoTime() + ANSWER_NANOS, new ReplyTarget() {
      @Override
      public void answered(byte[] answer) {
        ByteReader in = new ByteReader(answer);
        if (in.u8() != VERSION) throw new MalformedBytes("not an answer about users of version " + VERSION);
        others.replace(store, in.varint() - 1);
        hear(in.rest(), over);
      }

      /** {@link #look} comes again. */
      @Override
      public void failed(RequestFailure failure) { over.run(); }
    });
  }

  /** What a node has configured stays with it. */
  private byte[] shareable() {
    return number() == 0 ? none() : access.state().table().encode();
  }

  private void hear(byte[] table, Runnable then) {
    if (table.length == 0 || UserTable.numberOf(table) <= number()) then.run();
    else adopt(UserTable.decode(access.catalog(), table), then);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    byte[] table = Arrays.copyOfRange(payload, 1, payload.length);
    long its = table.length == 0 ? UNKNOWN : UserTable.numberOf(table);
    hear(table, () -> {
      ByteWriter out = new ByteWriter().u8(VERSION).varint(number() + 1);
      if (number() > its) out.raw(shareable());
      answer.accept(out.toByteArray());
      transport.flush();
    });
  }
}
