package io.vertikv.txn.retention;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.KnownLeases;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a node's commands on the leases to the placement leader, and passes the changed record on to all stores. It also keeps this
 * store's copy up to date where such a push was lost. A cluster without leases sends nothing after its start.
 */
public final class LeaseClient implements ClusterLeases {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseClient.class);
  private static final long ANSWER_MILLIS = 2_000;
  private static final long PAUSE_MILLIS_MIN = 2;
  private static final long PAUSE_MILLIS_MAX = 100;
  /** A store that has missed a renewal or the end of a lease keeps too much for so long. */
  private static final int REFRESH_SECONDS = 10;

  /**
   * @param loop           of the placement client and the pushes
   * @param patienceMillis after which a command is {@link Unanswered}
   */
  public record Environment(Loop loop, ClusterVersion version, PlacementClient placement, long patienceMillis) {}

  private final Environment environment;
  private final KnownLeases known;
  private final LeasePushes pushes;
  /** The store may have missed a push: it has just started, or has a new connection. */
  private boolean inDoubt = true;
  private boolean refreshing;
  private int secondsSinceRefresh;

  public LeaseClient(Environment environment, KnownLeases known, LeasePushes pushes) {
    this.environment = environment;
    this.known = known;
    this.pushes = pushes;
  }

  @Override
  public boolean isSupported() {
    return environment.version.supports(Feature.LEASE_RECORD) || known.view().hasRecord();
  }

  @Override
  public long releasedTs() { return known.view().copy().record().releasedTs(); }

  @Override
  public void run(LeaseCommand command, Consumer<Outcome> done) {
    environment.loop.execute(() -> new Call(command, done).ask());
  }

  /** There is a new connection with another store. On the loop. */
  public void connected() { inDoubt = true; }

  /** Asks for the record if the store's copy may be old. On the loop. */
  public void everySecond() {
    if (refreshing || !isSupported()) return;
    KnownLeases.View view = known.view();
    long wantedTs = known.takeWantedTs();
    boolean isDue = !view.leases().isEmpty() && ++secondsSinceRefresh >= REFRESH_SECONDS;
    if (!inDoubt && !isDue && wantedTs == 0) return;
    inDoubt = false;
    refreshing = true;
    secondsSinceRefresh = 0;
    // A leader whose record is older than the copy has lost entries, and must answer with a fresh timestamp to replace the copy.
    ask(new LeaseCommand.Read(Math.max(wantedTs, view.copy().record().changedTs())), _ -> refreshing = false,
        reason -> {
          LOG.debug("the record of leases was not read: {}", reason);
          refreshing = false;
          inDoubt = true;
        });
  }

  private void ask(LeaseCommand command, Consumer<LeaseAnswer> answered, Consumer<String> failed) {
    environment.placement.ask(new PlacementRequest.Leases(LeaseWire.encode(command)), ANSWER_MILLIS, said -> {
      if (!(said instanceof PlacementAnswer.Leases(Bytes encoded))) {
        failed.accept(said instanceof PlacementAnswer.NotNow(String why) ? why : "the placement leader says " + said);
        return;
      }
      LeaseAnswer answer;
      try {
        answer = LeaseWire.answer(encoded);
      } catch (MalformedBytes malformed) {
        failed.accept(malformed.getMessage());
        return;
      }
      known.learn(answer.leases());
      answered.accept(answer);
    });
  }

  /** One command, which is sent again until it is answered or its time is over. */
  private final class Call {
    private final LeaseCommand command;
    private final Loop.Cancellable timeout;
    private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    /** Null: it has been called. */
    private Consumer<Outcome> done;
    private Outcome afterTimeout = new Unanswered("the placement leader has not answered");

    Call(LeaseCommand command, Consumer<Outcome> done) {
      this.command = command;
      this.done = done;
      timeout = environment.loop.schedule(environment.patienceMillis, () -> end(afterTimeout));
    }

    void ask() {
      if (done == null) return;
      LeaseClient.this.ask(command, this::answered, reason -> {
        afterTimeout = new Unanswered(reason);
        environment.loop.schedule(backoff.nextMillis(), this::ask);
      });
    }

    private void answered(LeaseAnswer answer) {
      afterTimeout = new Answered(answer, false);
      if (command instanceof LeaseCommand.Read || answer.verdict() != LeaseAnswer.Verdict.DONE) end(afterTimeout);
      else
        pushes.spread(new LeaseWire.Push(answer.leases(), command instanceof LeaseCommand.Create),
            reachedAll -> end(new Answered(answer, reachedAll)));
    }

    private void end(Outcome outcome) {
      if (done == null) return;
      Consumer<Outcome> waiter = done;
      done = null;
      timeout.cancel();
      waiter.accept(outcome);
    }
  }
}
