package io.vertikv.resp.shared;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionGateway;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Keeps one record the same on all nodes. A change is a transaction ({@link RecordTransactions}), and the node that has made it tells
 * the others before it answers. Two stores that talk to each other both take the newer content, so one that was away catches up.
 *
 * <p>Only for its loop, but for {@link #change}.
 *
 * <pre>
 * request   kind u8 | the sender's content; nothing: it has none
 * answer    version u8 = 1 | number + 1 varint, 0: it has none | the content, if it is newer
 * </pre>
 */
public final class SharedRecord<T> implements RequestDispatcher.RequestHandler {
  private static final int VERSION = 1;
  private static final long UNKNOWN = -1;
  private static final long ANSWER_NANOS = 1_000_000_000L;
  private static final long AGAIN_MILLIS = 100;
  /** A node may have died between a change and telling of it. */
  private static final int LOOKS_PER_READING = 10;

  /** This node's copy, which is written before a content is in force. */
  @FunctionalInterface
  public interface Copy {
    /** Replaces it, whole or not at all. @param done runs on any thread once it is durable, or has failed and was logged */
    void write(byte[] record, Runnable done);
  }

  private final RecordContent<T> content;
  private final Loop home;
  private final Transport transport;
  private final StoreRequests requests;
  private final RecordTransactions<T> record;
  private final Copy copy;
  /** The number that each of the others has, as far as it has answered. */
  private final Map<Long, Long> others = new TreeMap<>();
  /** The newest content that is not in force yet; null: none. */
  private T coming;
  private List<Runnable> waiting = new ArrayList<>();
  private boolean writes;
  private boolean reads;
  /** A change may have been made of which nobody has told. */
  private boolean doubts;
  private boolean stopped;
  private volatile boolean wasRead;
  private long looks;

  /**
   * @param regions   on the home loop
   * @param transport of the home loop; null: there is nobody else
   */
  public SharedRecord(RecordContent<T> content, Loop home, RegionGateway regions, Transport transport, Copy copy) {
    this.content = content;
    this.home = home;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, home, transport);
    this.record = new RecordTransactions<>(content, home, regions);
    this.copy = copy;
  }

  private long number() { return isKnown() ? content.number(content.current()) : UNKNOWN; }

  public boolean isKnown() { return content.current() != null; }

  /** True once the content in force is at least as new as the stored one was at the start. Any thread. */
  public boolean wasRead() {
    return wasRead;
  }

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
      if (outcome.content() != null) {
        adopt(outcome.content(), () -> {
          wasRead = true;
          then.run();
        });
        return;
      }
      doubts = true;
      then.run();
      if (!isKnown()) home.schedule(AGAIN_MILLIS, this::readIfInDoubt);
    });
  }

  private void readIfInDoubt() { if (doubts && !reads && !stopped) read(() -> {}); }

  /** The next {@link #look} reads the record. */
  public void doubt() { doubts = true; }

  /** Any thread. Reads the record and puts it in force. @param told on the caller's loop; null: it is done */
  public void refresh(Loop caller, Consumer<CommandError> told) {
    home.execute(() -> record.read(outcome -> {
      Runnable over = () -> caller.execute(() -> told.accept(outcome.failure()));
      if (outcome.content() == null) over.run();
      else adopt(outcome.content(), over);
    }));
  }

  /**
   * Any thread.
   *
   * @param change returns the next content; it may run more than once, and may throw a {@link CommandError}
   * @param told on the caller's loop, when all nodes have it that answer within a second; null: it is done
   */
  public void change(UnaryOperator<T> change, Loop caller, Consumer<CommandError> told) {
    changeAs(WriteFence.CLIENTS, change, caller, told);
  }

  /** The same with a token for the {@link WriteFence}. */
  public void changeAs(long writer, UnaryOperator<T> change, Loop caller, Consumer<CommandError> told) {
    home.execute(() -> record.change(writer, change, outcome -> {
      Runnable over = () -> caller.execute(() -> told.accept(outcome.failure()));
      doubts |= outcome.content() == null;
      if (outcome.content() == null) over.run();
      else adopt(outcome.content(), () -> tellAll(over));
    }));
  }

  /** @param then runs when it is in force, or a newer one */
  private void adopt(T next, Runnable then) {
    if (content.number(next) <= number()) {
      then.run();
      return;
    }
    if (coming == null || content.number(next) > content.number(coming)) coming = next;
    waiting.add(then);
    if (!writes) write();
  }

  private void write() {
    T written = coming;
    List<Runnable> served = waiting;
    waiting = new ArrayList<>();
    writes = true;
    copy.write(content.encode(written), () -> home.execute(() -> {
      writes = false;
      content.adopt(written);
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
    lookWithoutTelling(members);
    for (long store : members) if (others.get(store) != number() || !isKnown()) tell(store, () -> {});
    if (!members.isEmpty()) transport.flush();
  }

  /**
   * In place of {@link #look}, for a record that changes so often that an exchange between all pairs of stores would cost too much.
   * A node that has missed a change learns it with the next one, or from its own reading.
   */
  public void lookWithoutTelling(Collection<Long> members) {
    doubts |= number() > 0 && ++looks % LOOKS_PER_READING == 0;
    readIfInDoubt();
    know(members);
  }

  /** @param members the other stores, which the next change is told to */
  public void know(Collection<Long> members) {
    others.keySet().retainAll(members);
    for (long store : members) others.putIfAbsent(store, UNKNOWN);
  }

  /** There is a new connection with the store, which may have begun anew. */
  public void connected(long store) {
    readIfInDoubt();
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

  /** After a failure, {@link #look} tells the store again. */
  private void tell(long store, Runnable over) {
    ByteWriter out = new ByteWriter().u8(content.requestKind().code());
    if (isKnown()) out.raw(shareable());
    requests.queue(store, out.toByteArray(), this::decodeAnswer).start(answer -> {
      others.replace(store, answer.number);
      hear(answer.newer, over);
    }, _ -> over.run());
  }

  /** @param newer the other store's content; null: it is not newer than this store's */
  private record Answer<T>(long number, T newer) {}

  private Answer<T> decodeAnswer(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    if (in.u8() != VERSION) throw new MalformedBytes("not an answer about a shared record of version " + VERSION);
    return new Answer<>(in.varint() - 1, decodeIfNewer(in.rest()));
  }

  /** What a node has configured stays with it. */
  private byte[] shareable() {
    return content.encode(number() == 0 ? content.empty() : content.current());
  }

  private T decodeIfNewer(byte[] encoded) {
    return encoded.length == 0 || content.numberOf(encoded) <= number() ? null : content.decode(encoded);
  }

  private void hear(T newer, Runnable then) {
    if (newer == null) then.run();
    else adopt(newer, then);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    byte[] encoded = Arrays.copyOfRange(payload, 1, payload.length);
    long its = encoded.length == 0 ? UNKNOWN : content.numberOf(encoded);
    hear(decodeIfNewer(encoded), () -> {
      ByteWriter out = new ByteWriter().u8(VERSION).varint(number() + 1);
      if (number() > its) out.raw(shareable());
      answer.accept(out.toByteArray());
      transport.flush();
    });
  }
}
