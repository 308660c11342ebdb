package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.driver.StoreAnswer;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.store.loop.Loop;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this store with the placement leader and sends its heartbeats: every ten seconds, when something has changed, and
 * every second until it is ready. A store without an answer keeps asking. On the home loop;
 * each loop's {@link RegionReporter} sends through it.
 */
public final class StoreReporter {
  public static final long STORE_MILLIS = 10_000;
  static final long PATIENCE_MILLIS = 3_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Logger LOG = LoggerFactory.getLogger(StoreReporter.class);

  /**
   * What there is to tell.
   *
   * @param name       empty: the store has none
   * @param oldestRead the least timestamp that a transaction of the front end here reads at; 0: there is none
   * @param answered   receives each answer to a heartbeat
   */
  public record Facts(ClusterCommand.PutStore registration, String name,
      Supplier<StoreReport> store, LongSupplier oldestRead, Consumer<PlacementAnswer.OfStore> answered) {}

  private final Loop loop;
  private final PlacementClient client;
  private final Facts facts;
  /** Of the leader that has heard what was told; 0: none has. */
  private long term;
  private boolean registered;
  private boolean registering;
  private boolean welcomed;
  private boolean isMember;
  private boolean stopping;
  private final long beganMillis;
  private volatile StoreStanding standing = new StoreStanding.Waiting("waiting for the placement leader");
  /** After a refusal there is no further try; see {@link NameClaim}. */
  private boolean refused;
  private StoreReport lastStore;
  private long lastRead;
  private long storeMillis;
  private long lastLeader;
  private boolean askingStore;
  private String complaint = "";

  public StoreReporter(Loop loop, PlacementClient client, Facts facts) {
    this.loop = loop;
    this.client = client;
    this.facts = facts;
    beganMillis = nowMillis();
  }

  public void everySecond() {
    if (!registered) register();
    reportStore();
  }

  /** Any thread. */
  public StoreStanding standing() { return standing; }

  /** Placement's last answer took this process for a member, though it may not have caught up. */
  public boolean isMember() {
    return isMember;
  }

  /** Tells placement to move no leaders here, for as long as this process runs. */
  public void stopping() {
    stopping = true;
    lastStore = null;
    reportStore();
  }

  private void register() {
    if (registering || refused) return;
    registering = true;
    PlacementRequest request = new PlacementRequest.RegisterNamed(facts.registration, facts.name,
        nowMillis() - beganMillis);
    client.ask(request, PATIENCE_MILLIS, answer -> {
      registering = false;
      registered = answer instanceof PlacementAnswer.Done;
      lastStore = null;
      refused = answer instanceof PlacementAnswer.Refused;
      if (answer instanceof PlacementAnswer.NotNow(String why)) waitFor("not registered yet: " + why);
      if (answer instanceof PlacementAnswer.Refused(String why)) {
        complain("this store is not registered: " + why);
        waitFor("not registered: " + why);
      }
    });
  }

  private void reportStore() {
    if (askingStore) return;
    StoreReport now = facts.store.get();
    long oldestRead = facts.oldestRead.getAsLong();
    boolean moved = client.leaderStore() != 0 && client.leaderStore() != lastLeader;
    boolean changed = moved || lastStore == null || lastStore.regions() != now.regions()
        || lastStore.leaders() != now.leaders() || lastStore.condition().slowScore() != now.condition().slowScore()
        || now.condition().usage().differsFrom(lastStore.condition().usage()) || lastRead == 0 && oldestRead != 0;
    boolean wasRegistered = registered;
    boolean waiting = wasRegistered && standing instanceof StoreStanding.Waiting;
    if (!changed && !waiting && nowMillis() - storeMillis < STORE_MILLIS) return;
    askingStore = true;
    lastLeader = client.leaderStore();
    client.ask(new PlacementRequest.OfStore(now, oldestRead, stopping), PATIENCE_MILLIS, answer -> {
      askingStore = false;
      if (answer instanceof PlacementAnswer.OfStore heard) {
        lastRead = oldestRead;
        facts.answered.accept(heard);
        storeHeard(now, heard.term(), heard.answer());
        if (wasRegistered && heard.answer() == StoreAnswer.WELCOME) waitFor(heard.waitsFor());
      } else {
        notHeard(answer);
      }
    });
  }

  private void storeHeard(StoreReport report, long heardBy, StoreAnswer said) {
    lastStore = report;
    storeMillis = nowMillis();
    term = heardBy;
    isMember = said == StoreAnswer.WELCOME;
    switch (said) {
      case WELCOME -> {
        welcomed = true;
        if (registered) complaint = "";
      }
      case UNKNOWN -> registered = false;
      case REMOVED -> {
        complain("this store was removed from the cluster permanently");
        standing = new StoreStanding.Removed(!welcomed);
      }
    }
  }

  /** @param reason empty: the store is ready */
  private void waitFor(String reason) {
    if (standing instanceof StoreStanding.Waiting)
      standing = reason.isEmpty() ? new StoreStanding.Ready() : new StoreStanding.Waiting(reason);
  }

  private void notHeard(PlacementAnswer answer) {
    lastStore = null;
    if (answer instanceof PlacementAnswer.Refused(String why)) complain("placement rejected the report: " + why);
    else LOG.debug("not reported: {}", answer);
  }

  /** The term of the placement leader that has heard this store's last report; 0: none has, and region reports must wait. */
  public long heardByTerm() {
    return lastStore == null ? 0 : term;
  }

  /** Sends a report of a {@link RegionReporter}. */
  public void send(PlacementRequest.OfRegions regions, Consumer<PlacementAnswer> done) {
    client.ask(regions, PATIENCE_MILLIS, answer -> {
      if (answer instanceof PlacementAnswer.OfRegions heard) term = heard.term();
      else notHeard(answer);
      done.accept(answer);
    });
  }

  /** Once, until something else is the matter. */
  private void complain(String what) {
    if (!what.equals(complaint)) LOG.warn("{}", what);
    complaint = what;
  }

  private long nowMillis() { return loop.nanoTime() / NANOS_PER_MILLI; }
}
