package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store's side of an {@link OldestLockSurvey}: it adds up the reports of its loops. For the home loop. */
public final class OldestLockServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(OldestLockServer.class);

  private final long store;
  private final Loop home;
  private final Transport transport;
  private final List<OldestLockPasses> loops;

  public OldestLockServer(long store, Loop home, Transport transport, List<OldestLockPasses> loops) {
    this.store = store;
    this.home = home;
    this.transport = transport;
    this.loops = loops;
  }

  long store() { return store; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    OldestLockQuery query;
    try {
      query = OldestLockQuery.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a query for the oldest lock that cannot be decoded: {}", fromStore,
          malformed.getMessage());
      return;
    }
    report(query, report -> {
      answer.accept(report.encode());
      transport.flush();
    });
  }

  /** @param then runs in a later task */
  void report(OldestLockQuery query, Consumer<OldestLockReport> then) {
    OldestLockReport sum = new OldestLockReport(query);
    int[] missing = {loops.size()};
    Consumer<OldestLockReport> join = ofLoop -> home.execute(() -> {
      sum.add(ofLoop);
      if (--missing[0] == 0) then.accept(sum);
    });
    for (OldestLockPasses each : loops) each.loop().execute(() -> each.report(query, join));
  }
}
