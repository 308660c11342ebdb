package io.vertikv.resp.signal;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The sessions of SQL that this node lists, by process id. A request for a session goes to all stores, because a session keeps its id when
 * it moves to another node. Any thread may call the public methods; the state and all callbacks are on the home loop.
 */
public final class SqlProcesses implements RequestDispatcher.RequestHandler {
  /** In one call of {@link #cancel}. */
  public static final int KEYS_MAX = 512;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A listed session. Its methods are called on the home loop. */
  public interface Target {
    String user();

    boolean isAdministrator();

    void cancel();

    void terminate();
  }

  /**
   * @param transport of the home loop
   * @param others all other stores
   * @param othersUnderstand whether the cluster version lets this store ask the others
   * @param clusterIds see {@link ProcessIds}
   */
  public record Ports(Loop home, Transport transport, Supplier<List<Long>> others, BooleanSupplier othersUnderstand,
      Consumer<LongConsumer> clusterIds) {}

  private record Listed(int secret, Target target) {}

  private final Ports ports;
  private final StoreRequests requests;
  private final ProcessIds ids;
  private final CancelRounds rounds;
  /** A session that moves names its own id. So an id may have several sessions, and a false claim displaces none. */
  private final Map<Integer, Set<Listed>> listed = new HashMap<>();

  public SqlProcesses(Ports ports) {
    this.ports = ports;
    requests = StoreRequests.within(ANSWER_NANOS, ports.home, ports.transport);
    ids = new ProcessIds(ports.clusterIds);
    rounds = new CancelRounds(ports.home, (keys, done) -> askAll(new SignalWire.Keys(keys), _ -> done.run()));
  }

  /** @param taker gets 0 if the placement group does not answer */
  public void newId(IntConsumer taker) {
    ports.home.execute(() -> ids.take(taker));
  }

  /** Returns what removes the session again. @param added runs when requests find the session */
  public Runnable add(CancelKey key, Target target, Runnable added) {
    Listed entry = new Listed(key.secret(), target);
    ports.home.execute(() -> {
      listed.computeIfAbsent(key.process(), _ -> new LinkedHashSet<>()).add(entry);
      added.run();
    });
    return () -> ports.home.execute(() -> {
      Set<Listed> all = listed.get(key.process());
      all.remove(entry);
      if (all.isEmpty()) listed.remove(key.process());
    });
  }

  /** Cancels the statements of the sessions that have these keys. The caller does not learn whether there are any. */
  public void cancel(List<CancelKey> keys, Runnable done) {
    ports.home.execute(() -> rounds.add(keys, done));
  }

  public void signal(UserSignal signal, Consumer<UserSignal.Outcome> done) {
    ports.home.execute(() -> askAll(new SignalWire.Signal(signal), done));
  }

  private void askAll(SignalWire.Request request, Consumer<UserSignal.Outcome> done) {
    UserSignal.Outcome here = apply(request);
    List<Long> others = ports.others.get();
    if (others.isEmpty()) done.accept(here);
    else if (!ports.othersUnderstand.getAsBoolean()) done.accept(here.or(UserSignal.Outcome.UNSUPPORTED));
    else {
      // A user may claim an id here to shield a session elsewhere, so a success here does not spare the requests.
      Answers answers = new Answers(others.size(), here, done);
      requests.askAll(others, SignalWire.encode(request), SignalWire::outcome,
          (_, answer) -> answers.add(answer), (_, _) -> answers.add(UserSignal.Outcome.UNANSWERED));
      if (here == UserSignal.Outcome.DONE) done.accept(here);
    }
  }

  /** Combines the answers of the other stores. A success does not wait for the rest. */
  private static final class Answers {
    private final Consumer<UserSignal.Outcome> done;
    private int missing;
    private UserSignal.Outcome outcome;

    Answers(int stores, UserSignal.Outcome here, Consumer<UserSignal.Outcome> done) {
      this.done = done;
      missing = stores;
      outcome = here;
    }

    void add(UserSignal.Outcome answer) {
      if (outcome == UserSignal.Outcome.DONE) return;
      outcome = outcome.or(answer);
      if (--missing == 0 || outcome == UserSignal.Outcome.DONE) done.accept(outcome);
    }
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    answer.accept(SignalWire.answer(apply(SignalWire.request(payload))));
    ports.transport.flush();
  }

  private UserSignal.Outcome apply(SignalWire.Request request) {
    UserSignal.Outcome outcome = UserSignal.Outcome.ABSENT;
    switch (request) {
      case SignalWire.Keys(List<CancelKey> keys) -> {
        for (CancelKey key : keys)
          for (Listed each : withId(key.process())) if (each.secret == key.secret()) each.target.cancel();
      }
      case SignalWire.Signal(UserSignal signal) -> {
        for (Listed each : withId(signal.process())) outcome = outcome.or(apply(signal, each.target));
      }
    }
    return outcome;
  }

  private Set<Listed> withId(int process) { return listed.getOrDefault(process, Set.of()); }

  private static UserSignal.Outcome apply(UserSignal signal, Target target) {
    if (!signal.byAdministrator() && target.isAdministrator()) return UserSignal.Outcome.OF_ADMINISTRATOR;
    if (!signal.byAdministrator() && !target.user().equals(signal.user())) return UserSignal.Outcome.OF_OTHER_USER;
    if (signal.verb() == UserSignal.Verb.CANCEL) target.cancel();
    else if (signal.verb() == UserSignal.Verb.TERMINATE) target.terminate();
    return UserSignal.Outcome.DONE;
  }
}
