package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import io.vertikv.txn.region.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Decides which stores learn of a change that this store has made. The stores with a matching prefix and the store of a writer that tracks
 * keys get the change directly. The other readers get it through the keys' {@link KeyDirectory}. If a directory does not confirm a report,
 * all listeners get the change, as they get flushes and changes of leaders. On the home loop.
 */
final class ChangeRouter {
  private final Loop home;
  private final Transport transport;
  private final long self;
  private final ChangeSender listeners;
  private final KeyDirectory local;
  private final LongPredicate mayReportTo;
  private Directories directories = Directories.NONE;
  /** The reports of this turn, by the store of their directory. */
  private Map<Long, List<ReportedChange>> collected = new TreeMap<>();
  private long underWayBytes;

  /** @param mayReportTo is asked before each request; false: the store cannot be reached */
  ChangeRouter(Loop home, Transport transport, long self, ChangeSender listeners, KeyDirectory local,
      LongPredicate mayReportTo) {
    this.home = home;
    this.transport = transport;
    this.self = self;
    this.listeners = listeners;
    this.local = local;
    this.mayReportTo = mayReportTo;
  }

  void use(Directories current) { directories = current; }

  /** This node's own clients have been told. */
  void route(Invalidation invalidation) {
    if (!(invalidation instanceof ChangedKeys change) || change.isAll()) {
      listeners.sendToAllBut(List.of(), invalidation);
      return;
    }
    SortedSet<Long> direct = listeners.withPrefixOf(change.names());
    Origin origin = change.origin();
    if (origin != null && origin.client() != 0 && listeners.has(origin.store())) direct.add(origin.store());
    for (long store : direct) listeners.send(store, change);
    if (direct.size() == listeners.count()) return;
    direct.add(self);
    report(change, List.copyOf(direct));
  }

  private void report(ChangedKeys change, List<Long> notified) {
    Map<Long, List<Bytes>> byStore = new TreeMap<>();
    for (Bytes name : change.names())
      byStore.computeIfAbsent(directories.storeOf(name), _ -> new ArrayList<>()).add(name);
    byStore.forEach((store, names) -> {
      ReportedChange report = new ReportedChange(new ChangedKeys(change.origin(), names), notified);
      if (store == self) local.changed(report);
      else if (underWayBytes + report.weight() > Requests.UNDER_WAY_BYTES_MAX) sendToAll(report);
      else collect(store, report);
    });
  }

  private void collect(long store, ReportedChange report) {
    if (collected.isEmpty()) home.execute(this::endTurn);
    collected.computeIfAbsent(store, _ -> new ArrayList<>()).add(report);
    underWayBytes += report.weight();
  }

  private void endTurn() {
    Map<Long, List<ReportedChange>> all = collected;
    collected = new TreeMap<>();
    all.forEach(
        (store, reports) -> Requests.split(reports, ReportedChange::weight, (some, bytes) -> send(store, some, bytes)));
    transport.flush();
  }

  private void send(long store, List<ReportedChange> reports, long bytes) {
    ReplyTarget outcome = new ReplyTarget() {
      @Override
      public void answered(byte[] payload) { underWayBytes -= bytes; }

      @Override
      public void failed(RequestFailure failure) {
        underWayBytes -= bytes;
        reports.forEach(ChangeRouter.this::sendToAll);
      }
    };
    if (!mayReportTo.test(store)) outcome.failed(RequestFailure.NOT_SENT);
    else
      transport.request(store, DirectoryWire.report(reports, self), home.nanoTime() + Requests.ANSWER_NANOS, outcome);
  }

  private void sendToAll(ReportedChange report) { listeners.sendToAllBut(report.notified(), report.change()); }
}
