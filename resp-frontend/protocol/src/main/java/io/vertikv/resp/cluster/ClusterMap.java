package io.vertikv.resp.cluster;

import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which nodes there are and which of them leads which slots, as one node knows it at one moment. Immutable.
 *
 * <p>A slot belongs to the store that leads most of it in database 0, the only one that cluster-aware clients use. Slots of no range
 * are not assigned: their region is not known here.
 *
 * @param epoch rises with every change of leaders that this node hears of
 * @param self store of the node that tells; it is among the nodes
 * @param nodes those that clients can reach, in the order of their stores
 * @param preferredMasters the stores that {@link #master} tries in this order, before the senior
 */
public record ClusterMap(long epoch, long self, List<Node> nodes, SlotTable slots, List<Long> preferredMasters) {
  /** A leader that is not known. */
  public static final long NOBODY = 0;

  /**
   * A node as clients reach it.
   *
   * @param id 40 hexadecimal digits, the same for ever
   * @param port 0: none without TLS
   * @param tlsPort 0: none
   * @param busPort where the other nodes reach it; 0: not known
   * @param reached whether the node that tells hears of it; itself it always does
   * @param offset how far its log is known to be; 0: not known
   * @param clusterClientOffset its ports for cluster clients lie this far above the others; 0: it has none
   * @param sinceMillis its seniority, the lower the higher: at first the time at which it began to serve clients
   */
  public record Node(long store, String id, String host, int port, int tlsPort, int busPort, boolean reached,
      long offset, int clusterClientOffset, long sinceMillis, SentinelPorts sentinel) {
    /** Where it serves plain clients. */
    public int port(boolean overTls) {
      return port == 0 || overTls && tlsPort != 0 ? tlsPort : port;
    }

    /** The port to name in place of one for plain clients. */
    public int forClusterClients(int plain) {
      return plain + clusterClientOffset;
    }

    /** Not by an address. */
    public boolean named() {
      return !host.contains(":") && !host.matches("[0-9.]+");
    }

    private Node withoutOffset() {
      return new Node(store, id, host, port, tlsPort, busPort, reached, 0, clusterClientOffset, sinceMillis, sentinel);
    }
  }

  /**
   * Slots that lie side by side and have one leader.
   *
   * @param last is one of them
   * @param leader its store, or {@link #NOBODY}
   * @param replicas the other stores that have the slots
   */
  public record Range(int first, int last, long leader, List<Long> replicas) {
    public Range {
      if (first < 0 || first > last || last >= KeyHash.SLOTS)
        throw new IllegalArgumentException("no range of slots: " + first + " to " + last);
      replicas = List.copyOf(new TreeSet<>(replicas));
    }

    /** The slots that begin in the region of these keys; often none. */
    public static Optional<Range> of(KeyRange region, long leader, List<Long> replicas) {
      int first = RedisKeys.firstSlotFrom(region.start());
      int end = region.unbounded() ? KeyHash.SLOTS : RedisKeys.firstSlotFrom(region.end());
      return first >= end ? Optional.empty() : Optional.of(new Range(first, end - 1, leader, replicas));
    }

    public int slots() { return last - first + 1; }
  }

  public ClusterMap {
    preferredMasters = List.copyOf(preferredMasters);
    nodes = nodes.stream().sorted(Comparator.comparingLong(Node::store)).toList();
    if (nodes.stream().noneMatch(node -> node.store() == self))
      throw new IllegalArgumentException("store " + self + " is not among the nodes");
  }

  public ClusterMap(long epoch, long self, List<Node> nodes, SlotTable slots) {
    this(epoch, self, nodes, slots, List.of());
  }

  /** @param ranges in any order */
  public ClusterMap(long epoch, long self, List<Node> nodes, List<Range> ranges) {
    this(epoch, self, nodes, SlotTable.of(ranges));
  }

  /** In the order of slots, as few as possible. */
  public List<Range> ranges() { return slots.ranges(); }

  /** A binary search, because replies look up several nodes for each range. */
  public Optional<Node> node(long store) {
    int low = 0;
    for (int high = nodes.size() - 1; low < high;) {
      int middle = (low + high) >>> 1;
      if (nodes.get(middle).store() < store) low = middle + 1;
      else high = middle;
    }
    return nodes.get(low).store() == store ? Optional.of(nodes.get(low)) : Optional.empty();
  }

  public Optional<Node> node(String id) { return nodes.stream().filter(node -> node.id().equals(id)).findFirst(); }

  public Node own() { return node(self).orElseThrow(); }

  public boolean hasClusterClientPorts() { return nodes.stream().anyMatch(node -> node.clusterClientOffset() != 0); }

  /** False: this node may be the one that is cut off. */
  public boolean reachesMajority() {
    return 2 * nodes.stream().filter(Node::reached).count() > nodes.size();
  }

  /** The reachable nodes, the longest-running first. */
  private List<Node> bySeniority() {
    return nodes.stream().filter(Node::reached).sorted(Comparator.comparingLong(Node::sinceMillis)).toList();
  }

  /** The node that answers cluster clients' questions about all keys; see {@link ClusterClients}. */
  public Node senior() {
    return bySeniority().getFirst();
  }

  /** The node that Sentinel clients are sent to. */
  public Node master() {
    return preferredMasters.stream().flatMap(store -> node(store).stream()).filter(Node::reached).findFirst()
        .orElseGet(this::senior);
  }

  /**
   * The map that clients are given. With ports for cluster clients, each reachable node is the master of one of the first slots,
   * the senior of slot 0, whichever node leads them. Clients keep a map for as long as no connection fails, and know only the
   * masters in it; a node that leads nothing today may be the senior, or publish notifications, tomorrow. Clients that ask a single
   * node about all keys, such as redis-py, take the first one.
   */
  public ClusterMap shown() {
    if (!hasClusterClientPorts()) return this;
    List<Node> masters = bySeniority();
    SlotTable.Editor shown = slots.edit();
    for (int slot = 0; slot < Math.min(masters.size(), KeyHash.SLOTS); slot++) {
      if (slots.at(slot) != null) shown.set(slot, lend(slots.at(slot), masters.get(slot).store()));
    }
    return new ClusterMap(epoch, self, nodes, shown.done(), preferredMasters);
  }

  /** The store becomes the slot's master, and all other holders its replicas. */
  private static SlotTable.Holders lend(SlotTable.Holders holders, long master) {
    List<Long> others = new ArrayList<>(holders.replicas());
    others.add(holders.leader());
    others.removeIf(store -> store == NOBODY || store == master);
    return new SlotTable.Holders(master, others, holders.leadsAll() && holders.leader() == master);
  }

  /** A copy of this map with an offset of 0 for every node. */
  public ClusterMap withoutOffsets() {
    return new ClusterMap(epoch, self, nodes.stream().map(Node::withoutOffset).toList(), slots, preferredMasters);
  }

  /** Stores to go to for some slots. */
  public Set<Long> leaders() {
    return ranges().stream().map(range -> entry(range).store()).collect(Collectors.toSet());
  }

  /** Where to go for a range: to its leader, or else here, where the command waits until the leader is known. */
  public Node entry(Range range) {
    return node(range.leader()).orElseGet(this::own);
  }
}
