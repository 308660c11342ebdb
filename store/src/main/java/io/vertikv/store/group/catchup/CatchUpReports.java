package io.vertikv.store.group.catchup;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells each store that is behind what it lacks of the regions led here, and adds up what this store is told. Only leaders know it: a
 * store may not even have heard of a region. While no store is behind, nothing is sent. Used only on the home loop, except for {@link #progress}.
 *
 * <pre>
 * request  kind u8 = CATCH_UP | version u8 = 1 | regions varint | snapshots varint | log bytes varint | snapshot bytes varint
 * answer   version u8 = 1
 * </pre>
 */
public final class CatchUpReports implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUpReports.class);
  private static final int VERSION = 1;
  /** A report counts for so many seconds, in case its sender dies or its last report is lost. */
  private static final int SECONDS_VALID = 4;
  /** The rate is that of so many seconds, which may see only one large snapshot. */
  private static final int RATE_SECONDS = 30;
  /** A gain of less than this part of an average snapshot gives no estimate. */
  private static final int SNAPSHOT_PART = 16;
  private static final int LOG_SECONDS = 10;
  /** A shorter lag is common after an election or a split, and is not logged. */
  private static final int FIRST_LOG_SECOND = 3;

  private record Report(StoreLag lag, long second) {}

  private final Loop loop;
  private final Transport transport;
  private final Map<Long, Report> received = new HashMap<>();
  /** The bytes that were lacking in each of the last seconds, the oldest first. */
  private final ArrayDeque<Long> recentBytes = new ArrayDeque<>();
  private Set<Long> toldOfLag = Set.of();
  private long second;
  private long secondsBehind;
  private volatile CatchUpProgress progress = CatchUpProgress.DONE;

  public CatchUpReports(Loop loop, Transport transport) {
    this.loop = loop;
    this.transport = transport;
  }

  /** As of a second ago. Any thread. */
  public CatchUpProgress progress() {
    return progress;
  }

  /** Once a second. @param lags of the stores that are behind and can be reached */
  public void send(Map<Long, StoreLag> lags) {
    SortedMap<Long, StoreLag> due = new TreeMap<>(lags);
    toldOfLag.forEach(store -> due.putIfAbsent(store, StoreLag.NONE));
    toldOfLag = Set.copyOf(lags.keySet());
    if (due.isEmpty()) return;
    StoreRequests requests = StoreRequests.until(loop.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_VALID), transport);
    due.forEach((store, lag) -> requests.queue(store, encode(lag), StoreRequests.AS_BYTES).start(_ -> {},
        failure -> LOG.debug("store {} was not told of its lag: {}", store, failure)));
    transport.flush();
  }

  static byte[] encode(StoreLag lag) {
    return new ByteWriter().u8(RequestKind.CATCH_UP.code()).u8(VERSION).varint(lag.regions()).varint(lag.snapshots())
        .varint(lag.logBytes()).varint(lag.snapshotBytes()).toByteArray();
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    try {
      ByteReader in = new ByteReader(payload, 1, payload.length - 1);
      in.expectVersion(VERSION, "a report of lag");
      StoreLag lag = new StoreLag(in.varint(), in.varint(), in.varint(), in.varint());
      in.expectEnd();
      received.put(fromStore, new Report(lag, second));
      answer.accept(new byte[]{VERSION});
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a report of lag that cannot be decoded: {}", fromStore, malformed.getMessage());
    }
  }

  /** Once a second. @param unapplied what this store has received and not yet applied, mostly in the regions that are reported too */
  public void sumUp(StoreLag unapplied) {
    second++;
    received.values().removeIf(report -> second - report.second > SECONDS_VALID);
    StoreLag sum = received.values().stream().map(Report::lag).reduce(StoreLag.NONE, StoreLag::plus);
    StoreLag lag = new StoreLag(Math.max(sum.regions(), unapplied.regions()), sum.snapshots(),
        sum.logBytes() + unapplied.logBytes(), sum.snapshotBytes());
    if (lag.regions() == 0) end();
    else goOn(lag);
  }

  private void end() {
    if (secondsBehind >= FIRST_LOG_SECOND) LOG.info("caught up after {} s", secondsBehind);
    secondsBehind = 0;
    recentBytes.clear();
    progress = CatchUpProgress.DONE;
  }

  private void goOn(StoreLag lag) {
    // The first reports of the stores arrive in different seconds, so the rate is measured from the highest lag on.
    while (!recentBytes.isEmpty() && (recentBytes.getFirst() < lag.bytes() || recentBytes.size() > RATE_SECONDS))
      recentBytes.removeFirst();
    long gained = recentBytes.isEmpty() ? 0 : recentBytes.getFirst() - lag.bytes();
    // A snapshot counts only when it is installed. Until then, a small gain on the logs says nothing about the rate.
    boolean known = gained > lag.snapshotBytes() / Math.max(1, lag.snapshots()) / SNAPSHOT_PART;
    progress = new CatchUpProgress(lag,
        known ? Math.ceilDiv(lag.bytes() * recentBytes.size(), gained) : CatchUpProgress.UNKNOWN);
    recentBytes.add(lag.bytes());
    if (++secondsBehind % LOG_SECONDS == FIRST_LOG_SECOND) LOG.info("catching up: {}", progress.text());
  }
}
