package io.vertikv.resp.eval;

import io.vertikv.store.loop.Latch;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What SCRIPT LOAD has brought to one store is known at all of them until somebody says SCRIPT FLUSH, and so are both before the client has his answer, except at stores that do
 * not answer within a second. A store that was away is offered the hashes of all scripts, and takes the texts that it lacks. When all stores stop, they are forgotten.
 * Only for its loop, but for {@link #tell}, {@link #kill} and {@link #findFunction}.
 */
public final class SharedScripts implements RequestDispatcher.RequestHandler {
  private static final long ANSWER_NANOS = 1_000_000_000L;
  /** Of texts in one request, and a longer one alone. */
  private static final int REQUEST_BYTES = 1 << 20;

  /** Another store. */
  private static final class Other {
    /** It knows all that is known here. */
    boolean current;
    boolean isOffered;
    /** Requests that were lost. */
    int lost;
  }

  private final ScriptTexts texts;
  private final SlowScripts slow;
  private final Loop home;
  private final Transport transport;
  private final StoreRequests requests;
  private final Map<Long, Other> others = new HashMap<>();

  /** @param transport of the home loop */
  SharedScripts(ScriptTexts texts, SlowScripts slow, Loop home, Transport transport) {
    this.texts = texts;
    this.slow = slow;
    this.home = home;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, home, transport);
  }

  /**
   * Any thread: something was loaded or flushed here.
   *
   * @param loaded null: all were flushed
   * @param isNew  false: the others know it, unless they were away
   * @param then   runs on the caller's loop when all have heard of it who answer within a second
   */
  void tell(ScriptTexts.Kept loaded, boolean isNew, Loop caller, Runnable then) {
    home.execute(() -> askAll(other -> isNew || !other.current,
        ScriptsWire.texts(texts.flushedMillis(), loaded == null ? List.of() : List.of(loaded)), _ -> {},
        new Latch(caller, then)));
  }

  /**
   * Any thread: what runs for long at other stores is to end.
   *
   * @param here what has come of that at this one
   * @param then hears on the caller's loop what came of it anywhere
   */
  void kill(boolean functions, SlowScripts.KillOutcome here, Loop caller, Consumer<SlowScripts.KillOutcome> then) {
    SlowScripts.KillOutcome[] came = {here};
    home.execute(() -> askAll(_ -> true, ScriptsWire.kill(texts.flushedMillis(), functions), answer -> {
      for (int number : answer.numbers()) came[0] = came[0].or(SlowScripts.KillOutcome.values()[number]);
    }, new Latch(caller, () -> then.accept(came[0]))));
  }

  /** Any thread: a function that runs for long at another store; null: none does. Told on the caller's loop. */
  void findFunction(Loop caller, Consumer<RunningFunction> then) {
    RunningFunction[] found = new RunningFunction[1];
    home.execute(() -> askAll(_ -> true, ScriptsWire.running(texts.flushedMillis()), answer -> {
      if (answer.running() != null) found[0] = answer.running();
    }, new Latch(caller, () -> then.accept(found[0]))));
  }

  private void askAll(Predicate<Other> which, byte[] payload, Consumer<ScriptsWire.Answer> answered, Latch over) {
    others.forEach((store, other) -> {
      if (!which.test(other)) return;
      over.expect();
      ask(store, other, payload, answered, over::heard);
    });
    transport.flush();
    over.heard();
  }

  /** Now and then. @param members all other stores that understand this */
  public void look(Collection<Long> members) {
    others.keySet().retainAll(members);
    for (long store : members) offer(store, others.computeIfAbsent(store, id -> new Other()));
    transport.flush();
  }

  /** There is a new connection with the store, which may have begun anew. */
  public void connected(long store) {
    Other other = others.get(store);
    if (other == null) return;
    other.current = false;
    offer(store, other);
    transport.flush();
  }

  private void offer(long store, Other other) {
    if (other.current || other.isOffered) return;
    other.isOffered = true;
    int lost = other.lost;
    List<ScriptTexts.Kept> all = texts.loaded();
    ask(store, other, ScriptsWire.hashes(texts.flushedMillis(), all),
        answer -> send(store, other, answer.numbers().stream().map(all::get).toList(), lost), () -> {
          if (other.lost != lost) other.isOffered = false;
        });
  }

  private void send(long store, Other other, List<ScriptTexts.Kept> missing, int lost) {
    if (missing.isEmpty()) {
      other.isOffered = false;
      other.current = other.lost == lost;
      return;
    }
    List<ScriptTexts.Kept> next = new ArrayList<>();
    int bytes = 0;
    for (ScriptTexts.Kept each : missing) {
      bytes += each.script().text().length;
      if (bytes > REQUEST_BYTES && !next.isEmpty()) break;
      next.add(each);
    }
    ask(store, other, ScriptsWire.texts(texts.flushedMillis(), next),
        answer -> send(store, other, missing.subList(next.size(), missing.size()), lost), () -> {
          if (other.lost != lost) other.isOffered = false;
        });
    transport.flush();
  }

  /** @param over always, behind {@code answered} */
  private void ask(long store, Other other, byte[] payload, Consumer<ScriptsWire.Answer> answered, Runnable over) {
    requests.queue(store, payload, ScriptsWire::answer).start(answer -> {
      texts.flushUntil(answer.flushedMillis());
      answered.accept(answer);
      over.run();
    }, _ -> {
      // The next look makes a new offer.
      other.lost++;
      other.current = false;
      over.run();
    });
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    ScriptsWire.Request request = ScriptsWire.request(payload);
    texts.flushUntil(request.flushedMillis());
    request.texts().forEach(texts::take);
    List<ScriptsWire.Named> offered = request.hashes();
    List<Integer> numbers = new ArrayList<>(IntStream.range(0, offered.size())
        .filter(i -> !texts.isLoaded(offered.get(i).hash(), offered.get(i).loadedMillis())).boxed().toList());
    for (boolean functions : request.kills()) numbers.add(slow.kill(functions).ordinal());
    RunningFunction running = request.asksForRunning() ? slow.function(home.nanoTime()) : null;
    answer.accept(ScriptsWire.answer(new ScriptsWire.Answer(texts.flushedMillis(), numbers, running)));
    transport.flush();
  }
}
