package io.vertikv.proof.run;

import io.vertikv.server.cluster.ClusterClientPorts;
import io.vertikv.server.config.DiscoveryConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The ports of a node, the same in all its lives. Those for discovery lie at a fixed distance from the node port, and that for cluster clients from the Redis port. */
public record ChaosPorts(int redis, int node, int admin) {
  /** Below those that the system gives to outgoing connections, which would come and take them. */
  private static final int LOWEST = 10_000;
  private static final int COUNT = 17_000;
  private static final int TRIES_MAX = 10_000;
  private static final int BACKLOG = 256;
  /** By this process: the port of a node that is down looks free to a test that runs meanwhile. */
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  /** Free at this moment; held until all are chosen, so that they differ. Chance keeps two processes apart. */
  public static List<ChaosPorts> free(int nodes) throws IOException {
    Random random = new Random();
    List<ServerSocket> held = new ArrayList<>();
    try {
      List<ChaosPorts> ports = new ArrayList<>();
      for (int i = 0; i < nodes; i++) {
        int node = hold(random, held, 0, DiscoveryConfig.PORT_OFFSET, DiscoveryConfig.BUS_PORT_OFFSET);
        ports
            .add(new ChaosPorts(hold(random, held, 0, ClusterClientPorts.DEFAULT_OFFSET), node, hold(random, held, 0)));
      }
      return ports;
    } finally {
      for (ServerSocket socket : held) socket.close();
    }
  }

  /**
   * Listens on a port that a node can advertise. The other nodes seek its discovery at the usual distance, so no test gets that port.
   * The socket that found the port stays open: a process that another thread is starting keeps a closed socket bound for a moment.
   */
  public static ServerSocket listenToAdvertise() throws IOException {
    List<ServerSocket> held = new ArrayList<>();
    try {
      int port = hold(new Random(), held, 0, DiscoveryConfig.PORT_OFFSET);
      ServerSocket listener = held.stream().filter(socket -> socket.getLocalPort() == port).findFirst().orElseThrow();
      held.remove(listener);
      return listener;
    } finally {
      for (ServerSocket socket : held) socket.close();
    }
  }

  private static int hold(Random random, List<ServerSocket> held, int... offsets) throws IOException {
    for (int i = 0; i < TRIES_MAX; i++) {
      int port = LOWEST + random.nextInt(COUNT);
      if (!IntStream.of(offsets).allMatch(offset -> GIVEN.add(port + offset))) continue;
      List<ServerSocket> sockets = tryAll(port, offsets);
      held.addAll(sockets);
      if (sockets.size() == offsets.length) return port;
    }
    throw new IOException("no free ports between " + LOWEST + " and " + (LOWEST + COUNT));
  }

  private static List<ServerSocket> tryAll(int port, int... offsets) {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int offset : offsets)
        sockets.add(new ServerSocket(port + offset, BACKLOG, InetAddress.getLoopbackAddress()));
    } catch (IOException taken) {
      // Another port will do; those of this try stay held until all are chosen.
    }
    return sockets;
  }
}
