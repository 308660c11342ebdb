package io.vertikv.proof.sim.service;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.Members;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.workload.ReplyParser;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.version.Feature;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Checks the order of blocked clients once the faults have ended. Some clients block on one list, with commands on one key or on several. Another client
 * then pipelines pushes and pops. As in Redis, the blocked clients must get the elements in their order, and the pops must find nothing.
 *
 * <p>The order is promised only while the regions keep their leaders and a turn takes less than half a second, so other rounds are not judged.
 */
public final class QueueOrderTrial {
  private static final int ROUNDS = 2;
  private static final int WAITERS = 3;
  /** A node that has let a turn expire during the faults gets none for five seconds. */
  private static final long RECOVERY_MILLIS = 6_000;
  private static final long BLOCKING_MILLIS = 500;
  private static final long SERVING_MILLIS_MAX = 400;

  private final SimCluster cluster;
  private final Runnable step;
  private final RandomGenerator random;

  /** @param step runs the next event, and the checks that always hold */
  public QueueOrderTrial(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    this.step = step;
    this.random = cluster.profile().swarm().generator(SimFeature.QUEUES);
  }

  /** Throws {@code SimViolation}. */
  public void run() {
    if (!cluster.programs().isUpgraded() || !cluster.programs().supported(Feature.RESERVED_TURNS)) return;
    cluster.nodes().forEach(SimNode::endLingeringFaults);
    passUntil(RECOVERY_MILLIS, () -> false);
    for (int round = 0; round < ROUNDS; round++) play("order" + random.nextInt(1_000_000));
  }

  private void play(String queue) {
    List<List<Object>> leaders = leaders();
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < WAITERS; i++) {
      clients.add(new Client(List.of(blockingCommand(queue))));
      passUntil(BLOCKING_MILLIS, () -> false);
    }
    List<List<String>> pipeline = new ArrayList<>();
    for (int i = 0; i < WAITERS; i++) {
      pipeline.addAll(perhapsInBlock(List.of("RPUSH", queue, element(i)), queue));
      pipeline.addAll(perhapsInBlock(List.of("LPOP", queue), queue));
    }
    clients.add(new Client(pipeline));
    passUntil(SERVING_MILLIS_MAX, () -> clients.getLast().isAnswered());
    boolean inTime = clients.getLast().isAnswered();
    passUntil(BLOCKING_MILLIS, () -> clients.stream().allMatch(Client::isAnswered));
    if (inTime && leaders.equals(leaders()) && clients.stream().noneMatch(client -> client.failed)) judge(clients);
    for (Client client : clients) client.hangUp();
  }

  private void judge(List<Client> clients) {
    for (int i = 0; i < WAITERS; i++) {
      Client waiter = clients.get(i);
      SimViolation.check(!clients.getLast().texts.contains(element(i)), "a pop took %s from a blocked client: %s",
          element(i), clients);
      SimViolation.check(!waiter.isAnswered() || waiter.texts.contains(element(i)),
          "blocked clients were served out of order: %s", clients);
    }
    cluster.trace().note(0, "has served blocked clients in order", 0, 0);
  }

  private static String element(int number) { return "element" + number; }

  private List<String> blockingCommand(String queue) {
    String other = queue + ":" + random.nextInt(100);
    return switch (random.nextInt(5)) {
      case 0 -> List.of("BLPOP", queue, "0");
      case 1 -> List.of("BLPOP", other, queue, "0");
      case 2 -> List.of("BRPOP", queue, other, "0");
      case 3 -> List.of("BLMPOP", "0", "2", other, queue, "LEFT");
      default -> List.of("BLMOVE", queue, other + ":moved", "LEFT", "RIGHT", "0");
    };
  }

  /** The block's other key is probably in another region. */
  private List<List<String>> perhapsInBlock(List<String> command, String queue) {
    if (random.nextBoolean()) return List.of(command);
    return List.of(List.of("MULTI"), command, List.of("INCR", queue + ":count" + random.nextInt(100)), List.of("EXEC"));
  }

  /** Changes with any leader, term, range or event loop of a region. */
  private List<List<Object>> leaders() {
    return cluster.replicas().stream().filter(replica -> replica.executor().serving())
        .map(replica -> List.<Object>of(replica, replica.group().term(), replica.executor().region().epoch())).toList();
  }

  private void passUntil(long millis, BooleanSupplier done) {
    boolean[] over = new boolean[1];
    cluster.time().after(millis * SimScheduler.MILLI, () -> over[0] = true);
    while (!over[0] && !done.getAsBoolean()) step.run();
  }

  private final class Client implements SimConnection.Peer {
    private final ReplyParser parser = new ReplyParser();
    private final List<List<String>> commands;
    /** All strings of its replies. */
    private final List<String> texts = new ArrayList<>();
    /** Null: it has none. */
    private SimConnection connection;
    private int replies;
    private boolean failed;

    Client(List<List<String>> commands) {
      this.commands = commands;
      List<SimNode> nodes = Members.notRemoved(cluster);
      SimStore store = cluster.store(nodes.get(random.nextInt(nodes.size())).id());
      failed = store == null;
      if (failed) return;
      connection = store.front().connect(this);
      connection.ask(commands.stream().map(words -> TestCommand.of(words).encoded()).collect(Collectors.joining())
          .getBytes(StandardCharsets.ISO_8859_1));
    }

    boolean isAnswered() { return replies == commands.size(); }

    @Override
    public void received(byte[] bytes) {
      parser.append(bytes);
      for (WireReply reply = parser.next(); reply != null; reply = parser.next()) {
        replies++;
        collect(reply);
      }
    }

    private void collect(WireReply reply) {
      if (reply instanceof WireReply.Text(String text)) texts.add(text);
      if (reply instanceof WireReply.Items(List<WireReply> items)) items.forEach(this::collect);
      failed |= reply instanceof WireReply.Failure;
    }

    void hangUp() { if (connection != null) connection.hangUp(); }

    @Override
    public boolean isInternal() { return cluster.has(SimFeature.WRITE_FENCE); }

    @Override
    public void ended() { broken(); }

    @Override
    public void broken() {
      connection = null;
      failed = true;
    }

    @Override
    public String toString() { return commands + " got " + texts; }
  }
}
