package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Clients that send many commands at once, on keys of one region, of several and on all: each in databases of its own, so that a
 * {@link PipelineModel} knows what the replies must be. They have all the patience in the world: every reply has to come, unless the
 * connection breaks.
 */
final class Pipelines extends ClientGroup {
  private static final int CLIENTS = FaultProfile.PIPELINE_CLIENTS;
  /** The databases of each client. They come after the database that other workloads share. */
  private static final int DATABASES = 7;
  /** Garbage is looked for twice a second. */
  private static final long COLLECTION_NANOS = 1_200 * SimScheduler.MILLI;
  private static final int PIPELINES_PER_END = 8;
  /** One of so many clients sends and asks for much at once. */
  private static final int LENGTHY = 8;

  private final List<Client> clients = new ArrayList<>();
  /** Until then a large set may be waiting to be collected. */
  private long collectedNanos;

  Pipelines(SimCluster cluster, RandomGenerator random) {
    super(cluster, random);
    for (int i = 1; i <= CLIENTS; i++) clients.add(new Client(i));
    clients.forEach(Client::later);
  }

  /** Nobody waits for a reply, and garbage has had its time. */
  @Override
  public boolean idle() {
    return cluster.time().nowNanos() >= collectedNanos
        && clients.stream().allMatch(client -> client.open.isEmpty() && !client.model.builds());
  }

  @Override
  public String complaint() {
    return clients.stream().filter(client -> !client.open.isEmpty() || client.model.builds()).findFirst()
        .map(client -> "a client of store %d in database %d still waits for %.300s".formatted(client.home, client.db,
            client.open))
        .orElse("a large set has not had its time to be collected");
  }

  private final class Client extends ConnectedClient {
    private final int number;
    private final PipelineModel model = new PipelineModel(random.nextInt(LENGTHY) == 0);
    private int db;
    /** Commands without a reply. */
    private List<List<String>> open = List.of();
    private final List<List<String>> unknown = new ArrayList<>();
    private int greetings;
    private boolean greeted;
    private long home;
    /** It has sent its last command, and is to be answered all the same. */
    private boolean endsInput;

    Client(int number) {
      this.number = number;
      this.db = number;
      cluster.writesIn(number, db);
    }

    void later() { afterRest(this::begin); }

    private void begin() {
      if (stopped && !model.builds()) return;
      if (connection == null && !connect()) {
        later();
        return;
      }
      if (!greeted) greet();
      open = new ArrayList<>(model.draw(random));
      send(open);
      endsInput = random.nextInt(PIPELINES_PER_END) == 0;
      if (endsInput) connection.endInput();
      // Each time it would begin its large set anew, and the run would not end in time.
      boolean leaves = random.nextDouble() < cluster.profile().reset() && !stopped;
      int mine = era;
      if (leaves) within(5, () -> {
        if (uses(mine)) hangUp();
      });
    }

    private boolean connect() {
      home = anyNode();
      if (!tryConnect(cluster, home)) return false;
      greetings = 0;
      greeted = false;
      return true;
    }

    private void greet() {
      List<List<String>> greeting = new ArrayList<>(List.of(List.of("SELECT", String.valueOf(db))));
      if (random.nextDouble() < cluster.profile().readsHere) greeting.add(List.of("READONLY"));
      greetings = greeting.size();
      greeted = true;
      send(greeting);
    }

    /** What may yet be done there cannot be told from what is counted wrongly: as long as there is one, the next database is better. */
    private void doubts() {
      if (unknown.isEmpty()) return;
      model.doubts(unknown);
      unknown.clear();
      if (db + CLIENTS > CLIENTS * DATABASES) return;
      db += CLIENTS;
      greeted = false;
      model.leaves();
      cluster.writesIn(number, db);
    }

    @Override
    public void ended() {
      SimViolation.check(open.isEmpty(), "the server has closed a connection that waits for %s", open);
      lost();
    }

    @Override
    public void heard(WireReply reply) {
      if (greetings > 0) {
        greetings--;
        return;
      }
      SimViolation.check(!open.isEmpty(), "a pipeline was answered more than it had asked: %s", reply);
      List<String> command = open.removeFirst();
      if (model.hasLargeSet()) collectedNanos = cluster.time().nowNanos() + COLLECTION_NANOS;
      // What is done behind one of unknown fate cannot be told either.
      if (!unknown.isEmpty() || !model.hears(command, reply, open)) unknown.add(command);
      if (!(reply instanceof WireReply.Failure)) cluster.acts(SimFeature.PIPELINES);
      if (!open.isEmpty()) return;
      cluster.trace().note(home, "answers a pipeline", db, era);
      doubts();
      if (endsInput) hangUp();
      later();
    }

    @Override
    public void lost() {
      connection = null;
      era++;
      unknown.addAll(open);
      doubts();
      boolean waited = !open.isEmpty();
      open = List.of();
      if (waited) later();
    }
  }
}
