package io.vertikv.resp.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.server.TaskLoop;
import io.vertikv.resp.tracking.TrackingWire.Listen;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.ordered.SqlRange;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores in one thread, three unless a test adds more; usually the first one's clients cache. */
class ClusterTrackingTest {
  private static final KeyScope DATABASE = new KeyScope(0);

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Store> stores = new ArrayList<>();
  /** These do not answer. */
  private final Set<Long> deaf = new HashSet<>();
  /** What arrives in place of each answer of these stores. */
  private final Map<Long, byte[]> garbled = new HashMap<>();
  /** These have no connection with anybody. */
  private final Set<Long> alone = new HashSet<>();
  /** What is asked stays without an answer until further notice. */
  private boolean slow;
  private final List<Runnable> waiting = new ArrayList<>();
  private long nanos;
  private int lives;
  private int requests;
  private boolean hasDirectories = true;
  /** The stores that have got a request since a test cleared it. */
  private final Set<Long> asked = new HashSet<>();

  private Loop loop() { return new TaskLoop(tasks, () -> nanos, () -> 0); }

  private final class Store implements Transport {
    final long id;
    final CommittedChanges regions = new CommittedChanges();
    final Tracking node = new Tracking(() -> 1 << 20);
    final ClusterTracking cluster;
    final TrackingLoop loop;

    Store(long id) {
      this.id = id;
      node.follow(regions);
      cluster = new ClusterTracking(node, loop(), this, id, ++lives, store -> !alone.contains(store));
      loop = new TrackingLoop(node, loop());
    }

    /** A region that is led here has committed that. */
    void changes(String key) {
      changes(new Origin(0, 7, null), key);
    }

    void changes(Origin origin, String key) {
      CommittedChanges.Listener told = regions.listener();
      if (told != null) told.changed(origin, List.of(RedisKeys.header(0, key.getBytes())), List.of());
      run();
    }

    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      requests++;
      asked.add(store);
      Runnable arrives = () -> {
        if (deaf.contains(store)) reply.failed(RequestFailure.DEADLINE);
        else
          stores.get((int) store - 1).cluster.asked(id, payload,
              answer -> tasks.add(() -> reply.answered(garbled.getOrDefault(store, answer))));
      };
      if (slow) waiting.add(arrives);
      else tasks.add(arrives);
    }

    @Override
    public void flush() {}
  }

  ClusterTrackingTest() {
    growTo(3);
  }

  private void growTo(int size) {
    while (stores.size() < size) stores.add(new Store(stores.size() + 1));
    look();
  }

  private void run() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) task.run();
  }

  /** What every store does once a second. */
  private void look() {
    nanos += TimeUnit.SECONDS.toNanos(1);
    for (Store each : stores) each.cluster.look(othersOf(each.id), hasDirectories);
    run();
  }

  private List<Long> othersOf(long self) {
    return stores.stream().map(each -> each.id).filter(id -> id != self).toList();
  }

  /** A key whose directory is at this store. */
  private String keyAt(long store) {
    Directories directories = Directories.of(1, othersOf(1));
    return IntStream.iterate(0, i -> i + 1).mapToObj(i -> "k" + i)
        .filter(key -> directories.storeOf(Bytes.utf8(key)) == store)
        .findFirst().orElseThrow();
  }

  private void deliver() {
    slow = false;
    waiting.forEach(Runnable::run);
    waiting.clear();
    run();
  }

  private Store store(long id) { return stores.get((int) id - 1); }

  /** A client of the first store. */
  private TestTracker client() { return clientAt(1); }

  /** With prefixes, a client with BCAST. */
  private TestTracker clientAt(long store, String... prefixes) {
    TestTracker client = new TestTracker(1, prefixes.length > 0);
    List<Bytes> wanted = Stream.of(prefixes).map(Bytes::utf8).toList();
    store(store).loop.join(wanted, () -> store(store).loop.add(client, wanted));
    run();
    return client;
  }

  /** A millisecond after all that went before. */
  private void read(TestTracker client, String... keys) {
    readAt(1, client, keys);
  }

  private void readAt(long store, TestTracker client, String... keys) {
    nanos += TimeUnit.MILLISECONDS.toNanos(1);
    for (String each : keys) store(store).loop.reads(client, List.of(Bytes.utf8(each)), DATABASE);
    run();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  void aWriteCostsTheSameRequestsInAnyCluster(int size) {
    growTo(size);
    List<TestTracker> clients = stores.stream().map(each -> clientAt(each.id)).toList();
    TestTracker ofPrefix = clientAt(4, "p:");
    String key = keyAt(3);
    requests = 0;
    read(clients.getFirst(), key);
    assertEquals(1, requests, "the subscription");

    asked.clear();
    store(2).changes(key);
    assertEquals(List.of(key), clients.getFirst().told());
    assertEquals(Set.of(3L, 1L), asked);
    assertEquals(3, requests);
    store(2).changes(key);
    assertEquals(4, requests, "the key has no reader left");

    requests = 0;
    store(2).changes("p:1");
    assertEquals(List.of("p:1"), ofPrefix.told());
    assertTrue(requests <= 2, requests + " requests");
  }

  @Test
  void oneTurnWithTooManyChangesBreaksTheLineOnlyOnce() {
    ChangeSender sender = new ChangeSender(loop(), store(2), 2);
    Listen listen = Listen.toAllKeys(1);
    long before = sender.asked(1, listen);
    slow = true;
    sender.send(1, new ChangedKeys(null, List.of(Bytes.of(new byte[(int) Requests.UNDER_WAY_BYTES_MAX]))));
    run();
    long after = sender.asked(1, listen);
    assertTrue(after != before);
    assertEquals(0, waiting.size());

    sender.send(1, new ChangedKeys(null, List.of(Bytes.utf8("a"))));
    run();
    assertEquals(1, waiting.size());
    assertEquals(after, sender.asked(1, listen));
  }

  @Test
  void anAnnouncementWaitsForItsOwnPrefixesButNotForLaterOnes() {
    ChangeReceiver receiver = new ChangeReceiver(loop(), store(1), 99, _ -> true, () -> {});
    receiver.look(List.of(2L), false);
    List<String> announced = new ArrayList<>();
    slow = true;
    for (String prefix : List.of("a", "b")) {
      receiver.listenTo(Directories.of(1, othersOf(1)), List.of(Bytes.utf8(prefix)));
      receiver.announce(loop(), () -> announced.add(prefix));
    }
    waiting.removeFirst().run();
    run();
    assertEquals(List.of("a"), announced);
    deliver();
    assertEquals(List.of("a", "b"), announced);
  }

  @Test
  void anOlderClusterSendsEveryChangeToEveryListenerUntilItIsUpgraded() {
    hasDirectories = false;
    stores.clear();
    growTo(3);
    TestTracker client = client();
    requests = 0;
    read(client, "a", "b");
    assertEquals(0, requests);
    store(2).changes("a");
    assertEquals(List.of("a"), client.told());
    store(3).regions.listener().unsure(RedisKeys.database(5), SharedSettings.NONE);
    run();
    assertEquals(List.of("b"), client.told(), "an older node knows no ranges");

    read(client, "a");
    hasDirectories = true;
    look();
    assertEquals(List.of("a"), client.told(), "no directory knows of this read");
  }

  @Test
  void aWriteThatOvertakesTheSubscriptionIsNotLost() {
    TestTracker client = client();
    String key = keyAt(3);
    slow = true;
    read(client, key);
    slow = false;
    nanos += 1_000;
    store(2).changes(key);
    nanos += 1_000;
    assertEquals(List.of(), client.told());
    deliver();
    assertEquals(List.of(key), client.told());
    read(client, key);
    assertEquals(List.of(), client.told(), "the write was before this read");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, RecentReports.REPORTS_MAX})
  void aWriteDuringAScriptIsNotLostThoughTheScriptNamesItsKeyLater(int laterWrites) {
    TestTracker client = client();
    String key = keyAt(3);
    long then = store(1).loop.now();
    long startedNanos = nanos;
    nanos += 1_000;
    store(2).changes(key);
    for (int i = 0; i < laterWrites; i++) store(2).changes("{" + key + "}" + i);
    nanos += 1_000;
    store(1).loop.hasRead(client, Bytes.utf8(key), KeyScope.ANY, then, startedNanos);
    run();
    assertEquals(List.of(key), client.told());
  }

  @Test
  void aClientWithNoLoopKeepsItsSubscriptionThroughItsOwnWrites() {
    TestTracker client = client();
    clientAt(3);
    client.knowsOwn = true;
    String key = keyAt(3);
    store(2).changes(new Origin(1, 1, null), key);
    store(1).loop.reads(client, List.of(Bytes.utf8(key)), DATABASE);
    run();
    store(2).changes(new Origin(1, 1, null), key);
    assertEquals(List.of(), client.told());
    store(2).changes(key);
    assertEquals(List.of(key), client.told());
  }

  @Test
  void aChangeGoesToAllListenersIfItsDirectoryDoesNotAnswer() {
    TestTracker client = client();
    String key = keyAt(3);
    read(client, key);
    deaf.add(3L);
    store(2).changes(key);
    assertEquals(List.of(key), client.told());
    read(client, key);
    assertEquals(List.of(key), client.told(), "the subscription has failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "09", "01", "0101", "01010500", "010000"})
  void aMalformedAnswerToASubscriptionDropsItsKeysAndFreesItsMemory(String answer) {
    TestTracker client = client();
    String key = "{" + keyAt(3) + "}" + "x".repeat((int) Requests.UNDER_WAY_BYTES_MAX / 16);
    List<DroppedKeys> dropped = new ArrayList<>();
    List<KeySubscriber.Read> reads = List.of(new KeySubscriber.Read(Bytes.utf8(key), nanos));
    garbled.put(3L, HexFormat.of().parseHex(answer));
    for (int i = 0; i < 20; i++) {
      asked.clear();
      store(1).cluster.subscriber().subscribe(reads, dropped::add);
      run();
      assertTrue(asked.contains(3L), "no earlier subscription counts as under way");
    }
    assertEquals(20, dropped.size());
    read(client, keyAt(3));
    assertEquals(List.of(keyAt(3)), client.told());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "09", "0100", "010000000000000001000000000000000105"})
  void aMalformedAnswerToAListenerInvalidatesAllKeysAndHoldsUpNoAnnouncement(String answer) {
    List<String> events = new ArrayList<>();
    ChangeReceiver receiver = new ChangeReceiver(loop(), store(1), 99, _ -> true, () -> events.add("doubt"));
    receiver.look(List.of(2L), false);
    garbled.put(2L, HexFormat.of().parseHex(answer));
    receiver.announce(loop(), () -> events.add("announced"));
    run();
    assertEquals(List.of("doubt", "announced"), events);
    assertTrue(receiver.isLost(2));

    garbled.clear();
    receiver.look(List.of(2L), true);
    run();
    assertEquals(List.of("doubt", "announced", "doubt"), events);
    assertFalse(receiver.isLost(2));
  }

  @Test
  void theKeysOfADeadDirectoryCanBeCached() {
    TestTracker client = client();
    String key = keyAt(3);
    deaf.add(3L);
    alone.add(3L);
    look();
    look();
    read(client, key);
    look();
    assertEquals(List.of(), client.told());
    store(2).changes(key);
    assertEquals(List.of(key), client.told());
  }

  @Test
  void aDirectoryThatWasBackOnlyForOneReportInvalidatesAllKeys() {
    TestTracker client = client();
    String key = keyAt(3);
    deaf.add(3L);
    alone.add(3L);
    look();
    look();
    read(client, key);
    deaf.clear();
    alone.clear();
    store(2).changes(key);
    deaf.add(3L);
    alone.add(3L);
    assertEquals(List.of(), client.told());
    look();
    look();
    assertEquals(List.of(key), client.told());
  }

  @Test
  void aWriterThatKnowsOtherStoresThanTheReaderNotifiesItDirectly() {
    TestTracker client = client();
    List<String> keys = List.of(keyAt(1), keyAt(2), keyAt(3));
    stores.add(new Store(4));
    store(2).cluster.look(othersOf(2), true);
    for (String key : keys) {
      read(client, key);
      store(2).changes(key);
      assertEquals(List.of(key), client.told());
    }
    read(client, "a");
    look();
    assertEquals(List.of("a"), client.told(), "the reader has learned of the new store");
  }

  @Test
  void aFullDirectoryInvalidatesItsOldestKeysButNotForBcast() {
    TestTracker client = client();
    TestTracker ofPrefix = clientAt(1, "");
    String key = keyAt(3);
    read(client, key);
    TestTracker other = clientAt(2);
    for (int i = 0; i < 6; i++) readAt(2, other, "{" + key + "}" + "x".repeat(100_000) + i);
    assertEquals(List.of(key), client.told());
    assertEquals(List.of(), ofPrefix.told());
    assertTrue(store(3).node.figures().bytes() <= store(3).node.figures().directoryBytesMax());
  }

  @Test
  void aFurtherPrefixIsConfirmedOnlyWhenAllStoresKnowIt() {
    TestTracker client = clientAt(1, "a");
    slow = true;
    look();
    List<Bytes> more = List.of(Bytes.utf8("b"));
    store(1).loop.announce(more, () -> store(1).loop.add(client, more));
    run();
    deliver();
    store(2).changes("b1");
    assertEquals(List.of("b1"), client.told());
  }

  @Test
  void aStoreWithTooManyPrefixesListensToAllKeys() {
    TestTracker client = clientAt(1, "a", "x".repeat(ChangeReceiver.PREFIX_BYTES_MAX));
    store(2).changes("a1");
    assertEquals(List.of("a1"), client.told());
  }

  @Test
  void whatAnyStoreChangesIsTold() {
    TestTracker client = client();
    read(client, "a", "b", "c");
    store(1).changes("a");
    store(2).changes("b");
    store(3).changes("other");
    store(3).changes("c");
    assertEquals(List.of("a", "b", "c"), client.told());
    look();
    assertEquals(List.of(), client.told());
  }

  @Test
  void nobodyIsToldWhileNobodyCaches() {
    assertEquals(0, requests);
    store(2).changes("a");
    look();
    assertEquals(0, requests);
    TestTracker client = client();
    store(1).loop.remove(client, List.of());
    store(1).loop.leave();
    for (int i = 0; i < 12; i++) look();
    int before = requests;
    store(2).changes("a");
    look();
    assertEquals(before, requests);
  }

  /** So all that he reads from there on is told when it changes. */
  @Test
  void aClientIsAnsweredWhenAllOthersTell() {
    slow = true;
    List<String> joined = new ArrayList<>();
    store(1).loop.join(List.of(), () -> joined.add("joined"));
    run();
    assertEquals(List.of(), joined);
    deliver();
    assertEquals(List.of("joined"), joined);
  }

  @Test
  void nobodyWaitsForAStoreThatDoesNotAnswer() {
    deaf.add(2L);
    TestTracker client = client();
    read(client, keyAt(2));
    store(3).changes(keyAt(2));
    assertEquals(List.of(keyAt(2)), client.told());
  }

  @Test
  void whatWasLostMakesAllInvalid() {
    TestTracker client = client();
    read(client, "a", "b");
    deaf.add(1L);
    store(2).changes("a");
    assertEquals(List.of(), client.told());
    deaf.clear();
    look();
    assertEquals(List.of("a", "b"), client.told());
    read(client, "b");
    look();
    assertEquals(List.of(), client.told(), "nothing else was lost");
  }

  @Test
  void aStoreThatBeginsAnewHasForgottenWhomToTell() {
    TestTracker client = client();
    read(client, "a");
    stores.set(1, new Store(2));
    store(2).changes("a");
    assertEquals(List.of(), client.told());
    look();
    assertEquals(List.of("a"), client.told());
  }

  /** The coordinator reports the keys itself, and that report is lost. */
  @Test
  void aStoreWhoseTransactionHasWrittenElsewhereIsNotOutOfReach() {
    TestTracker client = client();
    deaf.add(2L);
    alone.add(2L);
    look();
    look();
    read(client, "a");
    store(3).regions.listener().changed(new Origin(2, 0, null), List.of(), List.of());
    look();
    look();
    assertEquals(List.of("a"), client.told());
  }

  @Test
  void aStoreThatIsSilentMayChangeWhateverOthersHelpItTo() {
    TestTracker client = client();
    deaf.add(2L);
    for (int i = 0; i < 3; i++) {
      read(client, "a");
      look();
      assertEquals(List.of("a"), client.told());
    }
    alone.add(2L);
    look();
    read(client, "a");
    look();
    assertEquals(List.of(), client.told(), "nobody reaches it");
    alone.clear();
    look();
    look();
    assertEquals(List.of("a"), client.told());
  }

  @Test
  void tooManyNamesAtOnceAreNotTold() {
    TestTracker client = client();
    clientAt(1, "");
    read(client, "a");
    slow = true;
    for (int i = 0; i < 100; i++) store(2).changes("x".repeat(100_000) + i);
    store(2).changes("a");
    deliver();
    assertEquals(List.of(), client.told());
    look();
    assertEquals(List.of("a"), client.told());
    read(client, "a");
    store(2).changes("a");
    assertEquals(List.of("a"), client.told());
  }

  @Test
  void aChangeOfLeaderInvalidatesOnlyTheKeysOfItsRegion() {
    TestTracker client = client();
    TestTracker ofPrefix = clientAt(1, "a");
    read(client, "a", "b");
    store(3).regions.listener().unsure(SqlRange.STORED, SharedSettings.NONE);
    run();
    assertEquals(List.of(), ofPrefix.told());
    store(3).regions.listener().unsure(RedisKeys.slot(0, KeyHash.slot(Bytes.utf8("a").array())), SharedSettings.NONE);
    run();
    assertEquals(List.of("a"), client.told());
    assertEquals(List.of("all"), ofPrefix.told());
  }

  @Test
  void bcastWithNoLoopHearsOfItsOwnScriptsAtAnyStore() {
    TestTracker client = new TestTracker(1, true);
    client.knowsOwn = true;
    store(1).loop.join(List.of(Bytes.EMPTY), () -> store(1).loop.add(client, List.of(Bytes.EMPTY)));
    run();
    client.told();
    List<byte[]> keys = List.of(RedisKeys.header(0, Bytes.utf8("a").array()));
    for (boolean hasScript : List.of(false, true)) {
      store(2).regions.listener().changed(new Origin(1, 1, null, hasScript), keys, List.of());
      run();
      assertEquals(hasScript ? List.of("own a") : List.of(), client.told());
    }
  }

  @Test
  void theRequestsOfDirectoriesLookLikeThis() {
    List<Bytes> names = List.of(Bytes.utf8("a"));
    String noOrigin = "00".repeat(16);
    Listen listen = new Listen(5, 2, 7, names);
    assertBytes("0f0103" + "0000000000000005" + "02" + "0000000000000007" + "010161", TrackingWire.ask(listen), listen,
        bytes -> TrackingWire.read(bytes, 3));
    List<Invalidation> changes = List.of(new DroppedKeys(names),
        new UncertainRange(KeyRange.prefix(new byte[]{1}), true));
    assertBytes("0f0102" + "0000000000000005" + "02" + "05" + noOrigin + "010161" + "06" + noOrigin + "0101010201",
        TrackingWire.changes(5, changes, 2), new TrackingWire.Changes(5, changes),
        bytes -> TrackingWire.read(bytes, 3));
    assertBytes("2f0101" + "010161", DirectoryWire.subscribe(names), new DirectoryWire.Subscribe(names),
        bytes -> DirectoryWire.read(bytes, 3));
    List<ReportedChange> reports = List.of(new ReportedChange(new ChangedKeys(null, names), List.of(2L)));
    assertBytes("2f0102" + "01" + "010000000000000002" + "01" + noOrigin + "010161", DirectoryWire.report(reports, 2),
        new DirectoryWire.Report(reports), bytes -> DirectoryWire.read(bytes, 3));
    List<KeyDirectory.EarlierChange> earlier = List.of(new KeyDirectory.EarlierChange(1, 9));
    assertBytes("01" + "01" + "0109", DirectoryWire.answer(earlier), earlier,
        bytes -> DirectoryWire.earlierChanges(bytes, 2));
    assertThrows(MalformedBytes.class, () -> DirectoryWire.earlierChanges(DirectoryWire.answer(earlier), 1));
  }

  private static void assertBytes(String hex, byte[] bytes, Object meaning, Function<byte[], Object> reader) {
    assertEquals(hex, HexFormat.of().formatHex(bytes));
    assertEquals(meaning, reader.apply(bytes));
    for (int length = 1; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThrows(MalformedBytes.class, () -> reader.apply(cut));
    }
  }

  @Test
  void requestsLookLikeThis() {
    assertEquals("0f01010000000000000005", HexFormat.of().formatHex(TrackingWire.ask(Listen.toAllKeys(5))));
    List<Invalidation> changes = List.of(
        new ChangedKeys(new Origin(0, 9, null), List.of(Bytes.utf8("a"), Bytes.utf8("b"))),
        ChangedKeys.all(new Origin(3, 9, null)), ChangedKeys.PERHAPS);
    byte[] told = TrackingWire.changes(5, changes, 2);
    assertEquals("0f0102000000000000000503" + "010000000000000002000000000000000902" + "01610162"
        + "0200000000000000030000000000000009" + "0300000000000000000000000000000000", HexFormat.of().formatHex(told));
    TrackingWire.Changes read = (TrackingWire.Changes) TrackingWire.read(told, 3);
    assertEquals(List.of(new ChangedKeys(new Origin(2, 9, null), List.of(Bytes.utf8("a"), Bytes.utf8("b"))),
        ChangedKeys.all(new Origin(0, 9, null)), ChangedKeys.PERHAPS), read.changes());
    assertEquals("01" + "0000000000000007" + "0000000000000008" + "01" + "0000000000000003",
        HexFormat.of().formatHex(TrackingWire.vouched(new TrackingWire.Continuity(7, 8, Set.of(3L)))));
    for (int length = 1; length < told.length; length++) {
      byte[] cut = Arrays.copyOf(told, length);
      assertThrows(MalformedBytes.class, () -> TrackingWire.read(cut, 3));
    }
  }
}
