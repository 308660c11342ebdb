package io.vertikv.resp.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.type.EventKind;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.server.MemoryGateway;
import io.vertikv.resp.server.TestFacts;
import io.vertikv.resp.server.Wire;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.TestPorts;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients are told by the three nodes of a cluster, which share one key space. Node 2 has served longest. */
class ClusterSessionsTest {
  private final List<FrontEnd> nodes = IntStream.rangeClosed(1, 3).mapToObj(this::node).toList();
  private final Stores stores = new Stores(nodes.stream().map(FrontEnd::channels).toList());
  private final MemoryGateway keys = new MemoryGateway(0);
  private final List<FrontLoop> loops = nodes.stream().map(this::loop).toList();
  private int clusterClientOffset = 5000;

  private FrontEnd node(int self) {
    Databases databases = new Databases(16);
    List<CommandSpec> commands = new ArrayList<>(ConnectionCommands.TABLE);
    commands.addAll(TransactionCommands.TABLE);
    commands.addAll(DataCommands.TABLE);
    commands.addAll(ServerCommands.table(databases));
    commands.removeIf(command -> command.name().matches("ACL|SQL.SESSION|SQL.USERS|CONFIG|MIGRATE"));
    ClusterClients clients = new ClusterClients(() -> new ClusterMap(1, self, IntStream.rangeClosed(1, 3)
        .mapToObj(id -> new ClusterMap.Node(id, "id", "host", 1, 0, 2, true, 0, clusterClientOffset,
            id == 2 ? 10 : 20, SentinelPorts.NONE))
        .toList(), List.of()));
    FrontEnd node = FrontEnds.create(RespConfig.defaults(), new CommandTable(commands),
        AdminCommands.all(new TestFacts(new CompletableFuture<>())), databases,
        TestPorts.alone().withServer(RedisReplication.NONE, clients, List::of));
    return node;
  }

  private FrontLoop loop(FrontEnd node) {
    node.events().leaveFrom(stores.one);
    return new FrontLoop(node, stores.one, keys.on(stores.one), RegionFacts.one());
  }

  private final class Client implements Connection {
    private final boolean clusterClient;
    private final Session session;
    private final StringBuilder received = new StringBuilder();
    private boolean isSlow;

    Client(int node, boolean clusterClient) {
      this.clusterClient = clusterClient;
      session = loops.get(node - 1).open(this);
    }

    /** Sends the commands together, and returns {@link #heard}. */
    String ask(String... commands) {
      session.received(Unpooled.copiedBuffer(String.join("\r\n", commands) + "\r\n", StandardCharsets.UTF_8));
      return heard();
    }

    /** The values that have arrived since the last call, without the lengths of arrays and strings. */
    String heard() {
      stores.run();
      String values = received.toString().lines().filter(line -> !line.matches("[*$>]\\d+"))
          .collect(Collectors.joining(" "));
      received.setLength(0);
      return values;
    }

    @Override
    public boolean isClusterClient() { return clusterClient; }

    @Override
    public ByteBuf buffer() { return Unpooled.buffer(); }

    @Override
    public void send(ByteBuf bytes) { received.append(bytes.toString(StandardCharsets.UTF_8)); }

    @Override
    public void flush() {}

    @Override
    public void reading(boolean wanted) {}

    @Override
    public long unsentBytes() { return isSlow ? 2 << 20 : 0; }

    @Override
    public void closeAfterSending() {}

    @Override
    public void close() {}

    @Override
    public String peerAddress() { return "peer"; }

    @Override
    public String localAddress() { return "local"; }
  }

  private Client plain(int node) { return new Client(node, false); }

  private Client clustered(int node) { return new Client(node, true); }

  private List<String> askAllMasters(String... commands) {
    return IntStream.rangeClosed(1, 3).mapToObj(node -> clustered(node).ask(commands)).toList();
  }

  @ParameterizedTest
  @CsvSource({"subscribe, PUBLISH, message b", "psubscribe, PUBLISH, pmessage b b", "ssubscribe, SPUBLISH, smessage b"})
  void aSubscriptionHoldsAtOnceAndItsMessagesFollowTheConfirmation(String subscribe, String publish, String message) {
    stores.paused.add(3L);
    Client subscriber = plain(1);
    assertEquals("", subscriber.ask(subscribe + " a", subscribe + " b"));
    assertEquals(":1 :1", plain(1).ask(publish + " b one", publish + " b two"));
    assertEquals("", subscriber.heard());
    stores.resume();
    assertEquals("%s a :1 %1$s b :2 %s one %2$s two".formatted(subscribe, message), subscriber.heard());
  }

  @Test
  void unsubscribingRightBehindEndsTheSubscriptionAtOnce() {
    stores.paused.add(3L);
    Client subscriber = plain(1);
    subscriber.ask("SUBSCRIBE a");
    assertEquals(":1", plain(1).ask("PUBLISH a heard"));
    assertEquals("", subscriber.ask("UNSUBSCRIBE a", "PING"));
    assertEquals(":0", plain(1).ask("PUBLISH a late"));
    stores.resume();
    assertEquals("subscribe a :1 message a heard unsubscribe a :0 +PONG", subscriber.heard());
    assertEquals(":0", plain(3).ask("PUBLISH a late"));
  }

  @Test
  void otherCommandsWaitForTheConfirmationAndRunEvenIfTheClientLeaves() {
    Client subscriber = plain(1);
    subscriber.ask("HELLO 3");
    stores.paused.add(3L);
    subscriber.ask("SUBSCRIBE a", "SET k v");
    assertEquals(":0", plain(2).ask("EXISTS k"));
    subscriber.session.disconnected();
    stores.resume();
    assertEquals(":1", plain(2).ask("EXISTS k"));
    assertTrue(subscriber.session.isClosed());
  }

  @Test
  void readsThatRunAgainDoNotSeeAWriteThatHasWaitedForTheConfirmation() {
    Client subscriber = plain(1);
    String old = "o".repeat(1 << 20);
    subscriber.session.received(Unpooled.wrappedBuffer(Wire.encoded("SET", "k", old)));
    subscriber.ask("HELLO 3");
    stores.paused.add(3L);
    subscriber.session
        .received(
            Unpooled.copiedBuffer("GET k\r\n".repeat(12) + "SUBSCRIBE a\r\nSET k new\r\n", StandardCharsets.UTF_8));
    subscriber.isSlow = true;
    stores.run();
    stores.resume();
    subscriber.isSlow = false;
    subscriber.session.sent();
    assertEquals("old ".repeat(12) + "subscribe a :1 +OK", subscriber.heard().replace(old, "old"));
  }

  @Test
  void aSubscriptionInABlockHoldsBeforeTheBlockIsAnswered() {
    stores.paused.add(3L);
    Client subscriber = plain(1);
    assertEquals("+OK +QUEUED", subscriber.ask("MULTI", "SUBSCRIBE a", "EXEC"));
    assertEquals(":1", plain(1).ask("PUBLISH a one"));
    stores.resume();
    assertEquals("subscribe a :1 message a one", subscriber.heard());
  }

  @Test
  void aSecondSubscriberIsConfirmedOnlyWhenAllNodesCountIt() {
    plain(1).ask("SUBSCRIBE a");
    stores.paused.add(3L);
    Client second = plain(1);
    assertEquals("", second.ask("SUBSCRIBE a"));
    stores.resume();
    assertEquals("subscribe a :1", second.heard());
    assertEquals("a :2", plain(3).ask("PUBSUB NUMSUB a"));
  }

  @Test
  void aMessageReachesAnotherNodeAfterTheSubscriptionsThatWereSentBeforeIt() {
    List<Long> receiversOfReply = new ArrayList<>();
    stores.store(2).loop.subscribe(ChannelKind.CHANNEL, Bytes.utf8("request"), new Subscriber() {
      @Override
      public void hear(Message message) {
        receiversOfReply.add(stores.store(2).publish(ChannelKind.CHANNEL, "reply", "pong"));
      }

      @Override
      public void hearOwn(Message message) { hear(message); }
    });
    stores.run();
    stores.paused.addAll(List.of(2L, 3L));
    // Node 1 tells the next subscription only when this one is confirmed.
    plain(1).ask("SUBSCRIBE earlier");
    plain(1).ask("SUBSCRIBE reply");
    assertEquals(":1", plain(1).ask("PUBLISH request ping"));
    stores.resumeBriefly();
    stores.resume();
    assertEquals(List.of(1L), receiversOfReply);
  }

  private void subscribeEverywhere() {
    for (int node = 1; node <= 3; node++) plain(node).ask("SUBSCRIBE a");
    plain(1).ask("SUBSCRIBE a b", "PSUBSCRIBE a*", "SSUBSCRIBE s");
    clustered(2).ask("PSUBSCRIBE a* b*", "SSUBSCRIBE s");
  }

  @Test
  void aPlainClientCountsTheSubscribersOfAllNodes() {
    subscribeEverywhere();
    for (int node = 1; node <= 3; node++) {
      Client client = plain(node);
      assertEquals(":6 :2", client.ask("PUBLISH a x", "SPUBLISH s x"));
      assertEquals("a :4 b :1 c :0 s :2 :2",
          client.ask("PUBSUB NUMSUB a b c", "PUBSUB SHARDNUMSUB s", "PUBSUB NUMPAT"));
      assertEquals("a b s", client.ask("PUBSUB CHANNELS a", "PUBSUB CHANNELS b*", "PUBSUB SHARDCHANNELS"));
    }
  }

  @Test
  void theCountsThatAClusterClientIsGivenAddUp() {
    subscribeEverywhere();
    assertEquals(List.of("a :2", "a :1", "a :1"), askAllMasters("PUBSUB NUMSUB a"));
    assertEquals(List.of(":6", ":6", ":6"), askAllMasters("PUBLISH a x"));
    clusterClientOffset = 0;
    assertEquals("a :1", plain(3).ask("PUBSUB NUMSUB a"), "on a shared port, any client may be adding up");
  }

  @Test
  void aClusterClientSeesEachKeyAtOneMaster() {
    plain(1).ask("SET {t}k v");
    assertEquals(List.of(":0", ":1", ":0"), askAllMasters("DBSIZE"));
    assertEquals(List.of("", "{t}k", ""), askAllMasters("KEYS *"));
    assertEquals(List.of("0", "0 {t}k", "0"), askAllMasters("SCAN 0 MATCH *k"));
    assertEquals(List.of(false, true, false),
        askAllMasters("INFO keyspace").stream().map(info -> info.contains("keys=1")).toList());
    for (int node = 1; node <= 3; node++) assertEquals(":1 {t}k 0 {t}k", plain(node).ask("DBSIZE", "KEYS *", "SCAN 0"));
  }

  @Test
  void whatAClusterClientAsksOfOneMasterAnyMasterAnswers() {
    plain(1).ask("SET {t}k v");
    Client client = clustered(3);
    assertEquals("{t}k 0 {t}k {t}k", client.ask("KEYS {t}*", "SCAN 0 COUNT 5 MATCH {t}*", "RANDOMKEY"));
    assertEquals("0 {t}k", client.ask("SCAN 1"));
    assertEquals("-ERR syntax error", client.ask("SCAN 0 COUNT"));
    String block = client.ask("MULTI", "DBSIZE", "INFO keyspace", "EXEC");
    assertTrue(block.contains(" :1 ") && block.contains("keys=1"), block);
  }

  @Test
  void aClusterClientHearsEachNotificationAtOneMaster() {
    List<Client> masters = List.of(clustered(1), clustered(2), clustered(3));
    Client plain = plain(2);
    for (Client each : List.of(masters.get(0), masters.get(1), masters.get(2), plain)) each.ask("PSUBSCRIBE *");
    nodes.get(2).events().tellOf(EventKind.parse("KE$"));
    plain(3).ask("SET k v");
    String both = "pmessage * __keyspace@0__:k set pmessage * __keyevent@0__:set k";
    assertEquals(List.of("", "", both), masters.stream().map(Client::heard).toList());
    assertEquals(both, plain.heard());
    plain(3).ask("PUBLISH a x");
    for (Client each : masters) assertEquals("pmessage * a x", each.heard());
  }
}
