package io.vertikv.proof.crash;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;

/** The load and the audit of the crash trial, for a trial that ends its nodes in another way. Used by one thread. */
public final class AuditedWrites {
  /** Settings with which a node fills and frees segments and memtables all the time. */
  public static final List<String> TIGHT_SETTINGS = CrashRound.TIGHT;

  /** What one round's audit has found. No problems: every acknowledged write is there, and no other one is torn. */
  public record Outcome(int acknowledged, int unknown, int keys, List<String> problems) {}

  private final Predicate<String> foreignKeys;
  private final List<Future<Journal>> clients = new ArrayList<>();
  private Contents contents = Contents.NOTHING;
  private AckCounter counter = new AckCounter(0);
  private int rounds;

  /** The audit leaves out the foreign keys. */
  public AuditedWrites(Predicate<String> foreignKeys) {
    this.foreignKeys = foreignKeys;
  }

  /** Begins a round, and blocks until so many writes are acknowledged. Clients go on writing until the nodes at these ports end. */
  public void write(List<Integer> ports, int connections, long acknowledgements, long seed)
      throws InterruptedException {
    counter = new AckCounter(acknowledgements);
    clients.clear();
    Random seeds = new Random(seed);
    for (int connection = 0; connection < connections; connection++) {
      Random random = new Random(seeds.nextLong());
      FutureTask<Journal> client = new FutureTask<>(new LoadConnection(ports.get(connection % ports.size()),
          new CrashLoad(random, rounds, connection), random, counter));
      clients.add(client);
      Thread.ofPlatform().daemon().name("audited client " + connection).start(client);
    }
    rounds++;
    counter.await();
  }

  /** From here on connections may break. */
  public void expectEnd() { counter.end(); }

  /** Ends the round, once the nodes are back. Reads all keys, those of earlier rounds too. */
  public Outcome audit(int port) throws IOException, InterruptedException {
    List<Journal> journals = CrashTest.joined(clients);
    Contents now = Contents.read(port, foreignKeys);
    Audit audit = Audit.of(contents, journals, now);
    contents = now;
    return new Outcome(audit.acknowledged(), audit.unknown(), now.keys().size(), audit.problems());
  }
}
