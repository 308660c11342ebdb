package io.vertikv.resp.admin.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.pubsub.LoopChannels;
import io.vertikv.resp.pubsub.Message;
import io.vertikv.resp.pubsub.Subscriber;
import io.vertikv.resp.server.TaskLoop;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentinelViewTest {
  /** As store 3 sees it. Store 1 has served longest. */
  private static ClusterMap reaching(Integer... stores) {
    return new ClusterMap(1, 3,
        IntStream.rangeClosed(1, 3).mapToObj(store -> new Node(store, "id" + store, "host" + store, 6379, 6380, 0,
            List.of(stores).contains(store), 0, 5000, store, SentinelPorts.NONE)).toList(),
        List.of());
  }

  private static List<String> texts(List<RespReply> bulks) {
    return bulks.stream().map(each -> new String(((RespReply.Bulk) each).array(), StandardCharsets.UTF_8)).toList();
  }

  private static List<RespReply> items(RespReply array) { return ((RespReply.Array) array).items(); }

  private static String hostAndFlags(RespReply node) {
    List<String> flat = texts(((RespReply.MapOf) node).flat());
    return flat.get(flat.indexOf("ip") + 1) + " " + flat.get(flat.indexOf("flags") + 1);
  }

  @Test
  void theMasterIsTheSeniorAtItsPortForPlainClients() {
    assertEquals(List.of("host1", "6379"), texts(items(new SentinelView(reaching(1, 2, 3), false).address())));
    assertEquals(List.of("host2", "6380"), texts(items(new SentinelView(reaching(2, 3), true).address())));
  }

  @Test
  void aLostNodeIsListedAsDown() {
    SentinelView view = new SentinelView(reaching(2, 3), false);
    assertEquals("host2 master", hostAndFlags(view.master("shop")));
    assertEquals(List.of("host1 s_down,slave,disconnected", "host3 slave"),
        items(view.replicas()).stream().map(SentinelViewTest::hostAndFlags).toList());
    assertEquals(List.of("host1 s_down,sentinel,disconnected", "host2 sentinel"),
        items(view.sentinels()).stream().map(SentinelViewTest::hostAndFlags).toList());
  }

  @Test
  void portsForSentinelClientsAreNamedWhereANodeHasThemAndTheClientCanUseThem() {
    List<SentinelPorts> ports = List.of(SentinelPorts.NONE, new SentinelPorts(26379, 6381, false), SentinelPorts.NONE);
    ClusterMap map = new ClusterMap(1, 3, IntStream.rangeClosed(1, 3)
        .mapToObj(store -> new Node(store, "id", "host", 6379, 6380, 0, true, 0, 0, store, ports.get(store - 1)))
        .toList(), List.of());
    assertEquals(List.of("26379"), ports(new SentinelView(map, false).sentinelPorts()));
    assertEquals(List.of("6381", "6379"), ports(new SentinelView(map, false).replicas()));
    assertEquals(List.of(), ports(new SentinelView(map, true).sentinelPorts()));
    assertEquals(List.of("6380", "6380"), ports(new SentinelView(map, true).replicas()));
  }

  private static List<String> ports(RespReply nodes) {
    return items(nodes).stream().map(node -> texts(((RespReply.MapOf) node).flat()))
        .map(flat -> flat.get(flat.indexOf("port") + 1)).toList();
  }

  @Test
  void aNodeThatIsCutOffNamesNoMaster() {
    SentinelView view = new SentinelView(reaching(3), false);
    assertEquals(RespReply.NIL_ARRAY, view.address());
    assertEquals("host3 s_down,master", hostAndFlags(view.master("shop")));
    assertInstanceOf(RespReply.Failure.class, view.quorum());
  }

  private record PortSubscriber(int port, List<String> heard) implements Subscriber {
    @Override
    public void hear(Message message) {
      heard.add(message.body().toString(StandardCharsets.UTF_8).lines().toList().getLast());
    }

    @Override
    public void hearOwn(Message message) { hear(message); }

    @Override
    public boolean usesTls() { return port == 6380; }
  }

  /** The messages that a subscriber at this port gets while the map changes. */
  private static List<String> switches(int port, ClusterMap... maps) {
    Queue<Runnable> tasks = new ArrayDeque<>();
    Channels channels = new Channels();
    List<String> heard = new ArrayList<>();
    new LoopChannels(channels, new TaskLoop(tasks, () -> 0, () -> 0), tasks::add)
        .subscribe(ChannelKind.CHANNEL, Bytes.utf8("+switch-master"), new PortSubscriber(port, heard));
    MasterSwitches switches = new MasterSwitches(List.of("shop"), channels, false);
    Stream.of(maps).forEach(switches::update);
    tasks.forEach(Runnable::run);
    return heard;
  }

  private static ClusterMap preferring(long leading, long successor, ClusterMap map) {
    return new ClusterMap(map.epoch(), map.self(), map.nodes(), map.slots(), List.of(leading, successor));
  }

  @Test
  void theLeadingStoreIsTheMasterAndTheSeniorAReplica() {
    SentinelView view = new SentinelView(preferring(2, 3, reaching(1, 2, 3)), false);
    assertEquals(List.of("host2", "6379"), texts(items(view.address())));
    assertEquals(List.of("host1 slave", "host3 slave"),
        items(view.replicas()).stream().map(SentinelViewTest::hostAndFlags).toList());
  }

  @Test
  void aMoveOfTheLeadersIsNoSwitchAndTheLossOfTheLeadingStoreIsOne() {
    ClusterMap all = reaching(1, 2, 3);
    assertEquals(List.of(), switches(6379, all, preferring(3, 1, all), preferring(2, 3, all), all));
    assertEquals(List.of("shop host2 6379 host3 6379"), switches(6379, preferring(2, 3, all),
        preferring(2, 3, reaching(1, 3)), preferring(3, 1, reaching(1, 3)), preferring(3, 1, all)));
  }

  @Test
  void clientsThatHaveStayedAtAFormerMasterAreSentAwayWhenItIsLost() {
    assertEquals(List.of("shop host1 6379 host3 6379"), switches(6379, reaching(1, 2, 3),
        preferring(3, 1, reaching(1, 2, 3)), preferring(3, 1, reaching(2, 3))));
  }

  @ParameterizedTest
  @ValueSource(ints = {6379, 6380})
  void subscribersAreSentAwayFromAnyLostNodeToTheirKindOfPort(int port) {
    List<String> heard = switches(port, reaching(1, 2, 3), reaching(1, 3), reaching(1, 3), reaching(3),
        reaching(1, 2, 3), reaching(2, 3));
    assertEquals(List.of("shop host2 " + port + " host1 " + port, "shop host1 " + port + " host2 " + port), heard);
  }
}
