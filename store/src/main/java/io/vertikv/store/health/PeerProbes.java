package io.vertikv.store.health;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks every other store for its {@link ProbedStatus}, once a second and when a link opens, and answers their probes. Probes use only direct
 * links. An answer counts for {@link #ROUNDS_VALID} rounds; rounds are counted instead of time, so that a pause of this process is not taken
 * for the others' silence. Used only on the home loop, except where a method says otherwise.
 */
public final class PeerProbes implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(PeerProbes.class);
  private static final int ROUNDS_VALID = 3;
  private static final long TIMEOUT_NANOS = 3_000_000_000L;
  private static final long NANOS_PER_MICRO = 1_000;
  /** A shorter round trip counts at once, and a longer one by an eighth, so that one busy turn of a loop changes little. */
  private static final int ROUND_TRIP_SMOOTHING = 8;
  /** A smaller change of a round trip is not reported to the other stores, whose decisions depend on tens of milliseconds. */
  private static final int REPORTED_CHANGE_MICROS_MIN = 2_000;

  /**
   * A store's latest answer. Times are those of the home loop's monotonic clock.
   *
   * @param roundTripNanos smoothed over several probes
   * @param round in which the probe was sent
   */
  public record Answer(ProbedStatus status, long sentNanos, long answeredNanos, long roundTripNanos, long round) {}

  /**
   * What this store reports, each read on the home loop.
   *
   * @param others the other stores of the cluster, reachable or not
   * @param shortAnswers whether the cluster's version lets an answer leave out unchanged round trips
   */
  public record Sources(Supplier<List<Long>> others, Supplier<ProbedStatus.Clocks> clocks,
      Supplier<ProbedStatus.Pace> pace, IntSupplier leaders, BooleanSupplier shortAnswers) {}

  private final Loop loop;
  private final Transport transport;
  private final Sources sources;
  private final SortedMap<Long, Answer> answers = new ConcurrentSkipListMap<>();
  /** By store: the last answer, also if the link has broken since. */
  private final Map<Long, Answer> recent = new TreeMap<>();
  private final List<Consumer<Answer>> listeners = new ArrayList<>();
  private long round;
  /** The round trips of {@link #answers}, kept for the probes of all other stores; null after a noticeable change. */
  private RoundTrips roundTrips;

  public PeerProbes(Loop loop, Transport transport, Sources sources) {
    this.loop = loop;
    this.transport = transport;
    this.sources = sources;
  }

  /** Before the start. The listener runs after each answer. */
  public void onAnswer(Consumer<Answer> listener) {
    listeners.add(listener);
  }

  /** By store, of those that have answered lately. A live view; any thread. */
  public SortedMap<Long, Answer> answers() {
    return Collections.unmodifiableSortedMap(answers);
  }

  /**
   * The paces of the stores that have answered lately, connected or not. A process that is paused for seconds loses its links in each pause, and
   * must still compare itself with the other stores.
   */
  public List<ProbedStatus.Pace> recentPaces() {
    return recent.values().stream().map(answer -> answer.status().pace()).toList();
  }

  /** The number of stores in the cluster, with this one and those that do not answer. */
  public int stores() {
    return sources.others().get().size() + 1;
  }

  /** What this store would answer. */
  public ProbedStatus own() {
    if (roundTrips == null) roundTrips = RoundTrips.of(answers, PeerProbes::roundTripMicros);
    return new ProbedStatus(sources.clocks().get(), sources.pace().get(), sources.leaders().getAsInt(), roundTrips);
  }

  private static int roundTripMicros(Answer answer) {
    return Math.clamp(answer.roundTripNanos() / NANOS_PER_MICRO, 0, Integer.MAX_VALUE);
  }

  public void everySecond() {
    round++;
    if (answers.values().removeIf(this::isOutdated)) roundTrips = null;
    recent.values().removeIf(this::isOutdated);
    probeAll();
  }

  private boolean isOutdated(Answer answer) { return round - answer.round() > ROUNDS_VALID; }

  void probeAll() { sources.others().get().forEach(this::probe); }

  /** Probes the store at once. */
  public void probe(long store) {
    long nowNanos = loop.nanoTime();
    long sentInRound = round;
    Answer last = answers.get(store);
    RoundTrips known = last != null && sources.shortAnswers().getAsBoolean() ? last.status().roundTrips() : null;
    StoreRequests requests = StoreRequests.until(nowNanos + TIMEOUT_NANOS, transport);
    requests.ask(store, ProbeWire.request(known), payload -> ProbeWire.decode(payload, known)).start(
        status -> answered(store, nowNanos, sentInRound, status),
        failure -> LOG.debug("store {} has not answered a probe: {}", store, failure));
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    answer.accept(ProbeWire.answer(payload, own()));
  }

  @Override
  public void disconnected(long store) {
    answers.remove(store);
    roundTrips = null;
  }

  private void answered(long store, long sentNanos, long sentInRound, ProbedStatus status) {
    Answer last = answers.get(store);
    if (last != null && last.sentNanos() - sentNanos > 0) return;
    long nowNanos = loop.nanoTime();
    Answer answer = new Answer(status, sentNanos, nowNanos, smoothed(last, nowNanos - sentNanos), sentInRound);
    answers.put(store, answer);
    recent.put(store, answer);
    if (!isInRoundTrips(store, answer)) roundTrips = null;
    listeners.forEach(listener -> listener.accept(answer));
  }

  private boolean isInRoundTrips(long store, Answer answer) {
    return roundTrips != null && roundTrips.has(store)
        && Math.abs(roundTrips.microsTo(store) - roundTripMicros(answer)) < REPORTED_CHANGE_MICROS_MIN;
  }

  private static long smoothed(Answer last, long nanos) {
    if (last == null || nanos <= last.roundTripNanos()) return nanos;
    return last.roundTripNanos() + (nanos - last.roundTripNanos()) / ROUND_TRIP_SMOOTHING;
  }
}
