package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.copies.TableBank;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A {@link TableBank} with a teller at each node, who stays there. An error that no fault explains is a problem. */
final class TellerLoad implements SideLoad {
  private static final int PAUSE_MILLIS = 150;
  private static final int PROBLEMS_MAX = 5;
  /** A conflict or a failover, a deadlock, a lock of a sick node, and a node that cannot serve. Nothing was done. */
  private static final Set<String> REFUSALS = Set.of("40001", "40P01", "55P03", "57P03");
  /** A lost reply, a node that stops, and the driver's three states for a connection that fails. */
  private static final Set<String> LOSSES = Set.of("40003", "57P01", "08001", "08003", "08006");

  private final TableBank bank;
  private final SuccessCounts acknowledged;
  private final AtomicLong unknown = new AtomicLong();
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final List<Thread> tellers = new ArrayList<>();
  private volatile boolean over;

  private TellerLoad(TableBank bank, int nodes) {
    this.bank = bank;
    acknowledged = SuccessCounts.atNodes("transfers", nodes);
  }

  /** Creates the tables. The nodes must be well. */
  static SideLoad start(TableBank bank, int nodes, long seed) {
    bank.create();
    TellerLoad load = new TellerLoad(bank, nodes);
    IntStream.range(0, nodes)
        .forEach(node -> load.tellers.add(Thread.ofPlatform().daemon().name("SQL teller " + node)
            .uncaughtExceptionHandler((_, defect) -> load.problem(node, defect.toString()))
            .start(() -> load.work(node, new SplittableRandom(seed + node)))));
    return load;
  }

  private void work(int node, SplittableRandom random) {
    while (!over) {
      boolean connected = false;
      try (Connection connection = bank.connect(node)) {
        connected = true;
        while (!over) {
          TableBank.transfer(connection, random);
          acknowledged.count(node);
          rest(random);
        }
      } catch (SQLException failed) {
        String state = String.valueOf(failed.getSQLState());
        if (!isExplained(state)) problem(node, state + " " + failed);
        if (connected && !REFUSALS.contains(state)) unknown.incrementAndGet();
        rest(random);
      }
    }
  }

  static boolean isExplained(String state) { return REFUSALS.contains(state) || LOSSES.contains(state); }

  private static void rest(SplittableRandom random) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(2 * PAUSE_MILLIS)));
  }

  private void problem(int node, String what) {
    if (problems.size() < PROBLEMS_MAX) problems.add("SQL at node " + (node + 1) + ": " + what);
  }

  @Override
  public List<String> problems() { return List.copyOf(problems); }

  @Override
  public Map<String, Long> successes() { return acknowledged.byName(); }

  @Override
  public String finish() throws InterruptedException {
    abandon();
    for (Thread teller : tellers) teller.join();
    long stored = bank.audit();
    String summary = "SQL: the ledger has " + stored + " transfers; " + acknowledged.sum() + " were acknowledged, and "
        + unknown + " have an unknown outcome";
    if (stored < acknowledged.sum() || stored > acknowledged.sum() + unknown.get()) problems.add(summary);
    return summary;
  }

  @Override
  public void abandon() { over = true; }
}
