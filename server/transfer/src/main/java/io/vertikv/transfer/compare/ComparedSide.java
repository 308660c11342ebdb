package io.vertikv.transfer.compare;

import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** One side of a comparison: a server, or all masters of a Redis Cluster. Blocks; for one thread at a time. */
final class ComparedSide implements Closeable {
  /** Commands that an older or a hosted Redis lacks. */
  enum Extra {
    PEXPIRETIME, HPEXPIRETIME, SMISMEMBER, MEMORY, FUNCTION
  }

  /** A command for the server that has the key. */
  record Request(byte[] key, WriteCommand command) {}

  @FunctionalInterface
  interface Pages {
    /** False: no more are wanted. */
    boolean take(List<byte[]> keys) throws IOException;
  }

  @FunctionalInterface
  interface Inquiry<T> {
    T of(ClusterLink link) throws IOException;
  }

  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):keys=");
  private static final Pattern RUN_ID = Pattern.compile("(?m)^run_id:(\\S+)");
  private static final Pattern NODE = Pattern.compile("(?m)^\\S+ \\S+@");
  private static final int SCAN_KEYS = 1_000;

  private final RedisServer server;
  private final Map<RedisServer, ClusterLink> masters = new LinkedHashMap<>();
  private final ClusterLink[] bySlot = new ClusterLink[KeyHash.SLOTS];
  private final Set<Extra> extras = new HashSet<>();
  private final Set<String> identities = new HashSet<>();
  private final Set<Integer> databases = new TreeSet<>();
  private boolean ours;

  ComparedSide(RedisServer server) { this.server = server; }

  /** @throws IOException a server cannot be reached, or refuses the login */
  void connect() throws IOException {
    try (RespLink link = server.open()) {
      String info = ReplyParts.text(link.call("INFO", "server")) + ReplyParts.text(link.call("INFO", "cluster"));
      for (Extra extra : Extra.values()) if (knows(link, extra)) extras.add(extra);
      if (info.contains("vertikv_cluster_client_port:1"))
        throw new IllegalArgumentException(
            server + " is a port for cluster clients, which may not list all keys; name the node's ordinary port");
      boolean clustered = info.contains("cluster_enabled:1");
      ours = info.contains("vertikv_version:");
      if (clustered && ours) noteNodes(link);
      // Any node of VertiKV serves all keys.
      if (clustered && !ours) mapSlots(link);
      else Arrays.fill(bySlot, master(server));
      for (ClusterLink master : masters.values()) {
        RUN_ID.matcher(ReplyParts.text(master.call("INFO", "server"))).results()
            .forEach(id -> identities.add(id.group(1)));
        DATABASE.matcher(master.keyspace()).results()
            .forEach(line -> databases.add(Integer.parseInt(line.group(1))));
      }
    } catch (Refusal refusal) {
      throw refused(refusal);
    }
  }

  /** Without arguments, a known command is refused for its arity. */
  private static boolean knows(RespLink link, Extra extra) throws IOException {
    link.tell(extra);
    return !link.in().reply().is(ErrorKind.UNKNOWN_COMMAND);
  }

  /** So that two nodes of one cluster are not compared with each other. A user without CLUSTER goes without that check. */
  private void noteNodes(RespLink link) throws IOException {
    link.tell("CLUSTER", "NODES");
    if (link.in().reply() instanceof RespReply.Bulk nodes)
      NODE.matcher(ReplyParts.text(nodes)).results().forEach(node -> identities.add(node.group()));
  }

  private void mapSlots(RespLink link) throws IOException {
    for (Map.Entry<RedisServer, BitSet> each : server.masters(link).entrySet()) {
      ClusterLink owner = master(each.getKey());
      each.getValue().stream().forEach(slot -> bySlot[slot] = owner);
    }
    int unserved = Arrays.asList(bySlot).indexOf(null);
    if (unserved >= 0) throw new IOException("slot " + unserved + " of the cluster at " + server + " has no master");
  }

  private ClusterLink master(RedisServer master) throws IOException {
    // A server that is down from the start fails at once; later, the link retries.
    master.open().close();
    // Reading every key must not change which ones a Redis evicts. A server that refuses this is read all the same.
    ClusterLink link = new ClusterLink(master.beginningWith(_ -> false, "CLIENT", "NO-TOUCH", "ON"));
    masters.put(master, link);
    return link;
  }

  boolean knows(Extra extra) { return extras.contains(extra); }

  boolean isVertikv() { return ours; }

  /** For a VertiKV, where one link serves all data. A refusal names this side, and the option that avoids it. */
  <T> T ask(Inquiry<T> inquiry) throws IOException {
    try {
      return inquiry.of(bySlot[0]);
    } catch (Refusal refusal) {
      throw refusal.is(ErrorKind.NO_PERMISSION)
          ? refused(refusal, ". Grant that, or see --leave-out")
          : refused(refusal);
    }
  }

  boolean hides(OrderedKeySpace space) throws IOException { return ours && ask(link -> link.hides(space)); }

  boolean sharesServerWith(ComparedSide other) { return identities.stream().anyMatch(other.identities::contains); }

  /** Those that had keys at the start. */
  Set<Integer> databases() { return databases; }

  boolean hasDatabase(int db) throws IOException {
    try {
      return bySlot[0].hasDatabase(db);
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.IN_CLUSTER_MODE)) return false;
      throw refused(refusal);
    }
  }

  /** As SCAN: a key may come twice. */
  void scan(int db, Pages pages) throws IOException {
    for (ClusterLink master : masters.values()) {
      String cursor = "0";
      do {
        List<RespReply> page = ReplyParts.items(call(master, WriteCommand.of(db, "SCAN", cursor, "COUNT", SCAN_KEYS)));
        if (!pages.take(ReplyValues.strings(page.getLast()))) return;
        cursor = ReplyParts.text(page.getFirst());
      } while (!cursor.equals("0"));
    }
  }

  /** One pipeline for each master. The replies are in the order of the requests; errors are among them. */
  List<RespReply> run(List<Request> requests) throws IOException {
    Map<ClusterLink, List<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < requests.size(); i++)
      places.computeIfAbsent(bySlot[KeyHash.slot(requests.get(i).key)], _ -> new ArrayList<>()).add(i);
    RespReply[] replies = new RespReply[requests.size()];
    for (Map.Entry<ClusterLink, List<Integer>> share : places.entrySet()) {
      List<RespReply> got = share.getKey()
          .pipeline(share.getValue().stream().map(place -> requests.get(place).command).toList());
      for (int i = 0; i < got.size(); i++) replies[share.getValue().get(i)] = got.get(i);
    }
    return List.of(replies);
  }

  /** The code of each library of functions, by its printable name. */
  Map<String, byte[]> libraries() throws IOException {
    Map<String, byte[]> libraries = new TreeMap<>();
    if (!knows(Extra.FUNCTION)) return libraries;
    for (ClusterLink master : masters.values()) {
      for (RespReply each : ReplyParts
          .items(call(master, WriteCommand.of(WriteCommand.NO_DATABASE, "FUNCTION", "LIST", "WITHCODE")))) {
        Map<String, RespReply> library = ReplyValues.fields(each);
        libraries.put(ReplyValues.wholeName(ReplyParts.bytes(library.get("library_name"))),
            ReplyParts.bytes(library.get("library_code")));
      }
    }
    return libraries;
  }

  private RespReply call(ClusterLink master, WriteCommand command) throws IOException {
    try {
      return master.call(command);
    } catch (Refusal refusal) {
      throw refused(refusal);
    }
  }

  IOException refused(Refusal refusal) {
    boolean moves = refusal.is(ErrorKind.MOVED) || refusal.is(ErrorKind.ASK);
    return refused(refusal, moves ? ". Its slots are moving; compare again when that has ended" : "");
  }

  private IOException refused(Refusal refusal, String advice) {
    return new IOException(server + " answers: " + refusal.getMessage().replaceAll("\\p{Cc}", " ") + advice);
  }

  @Override
  public void close() throws IOException { for (ClusterLink master : masters.values()) master.close(); }
}
