package io.vertikv.resp.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.pubsub.Stores.Ear;
import io.vertikv.resp.pubsub.Stores.Store;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages go to the stores that want them, once, in order; and what a broken link has lost of interests is told again. */
class ClusterChannelsTest {
  private final Stores stores = new Stores(3);
  private final Ear ear = new Ear();

  private void subscribe(Store store, ChannelKind kind, String name, Ear who) {
    Bytes bytes = Bytes.utf8(name);
    boolean[] done = new boolean[1];
    store.loop.subscribe(kind, bytes, who);
    store.loop.whenKnown(() -> done[0] = true);
    stores.run();
    assertTrue(done[0]);
  }

  @Test
  void whoHasSubscribedMissesNothingThatIsPublishedAfterwards() {
    subscribe(stores.store(1), ChannelKind.CHANNEL, "a", ear);
    subscribe(stores.store(1), ChannelKind.PATTERN, "p*", ear);
    subscribe(stores.store(1), ChannelKind.SHARD, "s", ear);
    assertEquals(1, stores.store(2).publish(ChannelKind.CHANNEL, "a", "1"));
    stores.store(2).publish(ChannelKind.CHANNEL, "pa", "2");
    stores.store(2).publish(ChannelKind.SHARD, "s", "3");
    stores.store(2).publish(ChannelKind.SHARD, "a", "nobody");
    stores.store(2).publish(ChannelKind.CHANNEL, "s", "nobody");
    stores.run();
    assertEquals(List.of("1", "2", "3"), ear.heard);
  }

  @Test
  void nothingGoesToStoresThatDoNotWantIt() {
    subscribe(stores.store(1), ChannelKind.CHANNEL, "a", ear);
    int before = stores.requests;
    stores.store(2).publish(ChannelKind.CHANNEL, "b", "");
    stores.run();
    assertEquals(before, stores.requests);
    for (int i = 0; i < 10; i++) stores.store(2).publish(ChannelKind.CHANNEL, "a", "");
    stores.run();
    assertEquals(before + 1, stores.requests, "those of a turn go together, to one store");
    stores.store(1).loop.unsubscribe(ChannelKind.CHANNEL, Bytes.utf8("a"), ear);
    stores.run();
    before = stores.requests;
    stores.store(2).publish(ChannelKind.CHANNEL, "a", "");
    stores.run();
    assertEquals(before, stores.requests);
  }

  @Test
  void aStoreThatBeginsAnewIsToldAll() {
    subscribe(stores.store(1), ChannelKind.CHANNEL, "a", ear);
    Store anew = stores.restart(2);
    anew.publish(ChannelKind.CHANNEL, "a", "lost");
    stores.run();
    stores.look();
    stores.look();
    anew.publish(ChannelKind.CHANNEL, "a", "heard");
    stores.run();
    assertEquals(List.of("heard"), ear.heard);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 60})
  void aPublicationAndASecondCostAStoreTheSameRequestsInAnyCluster(int size) {
    Stores many = new Stores(size);
    many.store(1).loop.subscribe(ChannelKind.CHANNEL, Bytes.utf8("a"), ear);
    many.look();
    many.requests = 0;
    many.look();
    assertEquals(size * LocalInterests.CHECKS_MAX, many.requests);

    Store anew = many.restart(size);
    many.look();
    many.look();
    many.requests = 0;
    assertEquals(1, anew.publish(ChannelKind.CHANNEL, "a", "heard"));
    many.run();
    assertEquals(List.of("heard"), ear.heard);
    assertEquals(1, many.requests);
  }

  @Test
  void nobodyWaitsForAStoreThatDoesNotAnswer() {
    stores.deaf.add(3L);
    subscribe(stores.store(1), ChannelKind.CHANNEL, "a", ear);
    subscribe(stores.store(1), ChannelKind.CHANNEL, "b", ear);
    stores.deaf.clear();
    stores.look();
    stores.store(3).publish(ChannelKind.CHANNEL, "b", "heard");
    stores.run();
    assertEquals(List.of("heard"), ear.heard);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "01", "0901", "0103", "010100"})
  void aMalformedAnswerCountsAsNoneAndTheStoreIsToldAllLater(String answer) {
    stores.garbled.put(3L, HexFormat.of().parseHex(answer));
    boolean[] known = new boolean[1];
    stores.store(1).loop.subscribe(ChannelKind.CHANNEL, Bytes.utf8("a"), ear);
    stores.store(1).loop.whenKnown(() -> known[0] = true);
    stores.requests = 0;
    for (int steps = 0; stores.step(); steps++) assertTrue(steps < 100, "the store is asked without a pause");
    assertTrue(known[0]);
    assertEquals(2, stores.requests);

    stores.garbled.clear();
    subscribe(stores.store(1), ChannelKind.CHANNEL, "b", ear);
    assertEquals(3, stores.requests, "no client waits for the store that has failed");
    stores.look();
    stores.store(3).publish(ChannelKind.CHANNEL, "b", "heard");
    stores.run();
    assertEquals(List.of("heard"), ear.heard);
  }

  @Test
  void subscribersOfAStoreThatDoesNotAnswerAreNotCounted() {
    subscribe(stores.store(3), ChannelKind.CHANNEL, "a", ear);
    Channels asked = stores.store(1).channels;
    assertEquals(1, asked.receivers(ChannelKind.CHANNEL, Bytes.utf8("a")));
    stores.deaf.add(3L);
    stores.store(1).cluster.look(List.of(2L, 3L));
    stores.run();
    assertEquals(0, asked.receivers(ChannelKind.CHANNEL, Bytes.utf8("a")));
    assertEquals(Set.of(), asked.namesInCluster(ChannelKind.CHANNEL));
    stores.deaf.clear();
    stores.look();
    assertEquals(1, asked.subscribersInCluster(ChannelKind.CHANNEL, Bytes.utf8("a")));
  }

  @Test
  void whoHasTooManyWishesIsSentEverything() {
    Store many = stores.store(1);
    String name = "x".repeat(1 << 20);
    List<Bytes> names = new ArrayList<>();
    for (int i = 0; i <= LocalInterests.WEIGHT_MAX >> 20; i++) names.add(Bytes.utf8(name + i));
    for (Bytes each : names) many.loop.subscribe(ChannelKind.CHANNEL, each, ear);
    stores.run();
    int before = stores.requests;
    stores.store(2).publish(ChannelKind.CHANNEL, "nobody", "1");
    stores.store(2).publish(ChannelKind.CHANNEL, name + 3, "2");
    stores.run();
    assertEquals(List.of("2"), ear.heard);
    assertEquals(before + 1, stores.requests);
    for (Bytes each : names.subList(1, names.size())) many.loop.unsubscribe(ChannelKind.CHANNEL, each, ear);
    stores.run();
    before = stores.requests;
    stores.store(2).publish(ChannelKind.CHANNEL, "nobody", "3");
    stores.run();
    assertEquals(before, stores.requests);
    stores.store(2).publish(ChannelKind.CHANNEL, name + 0, "4");
    stores.run();
    assertEquals(List.of("2", "4"), ear.heard);
  }

  /** Anything at any time: order holds always, and nothing is missing of what is published while links hold. */
  @Test
  void whateverBreaksEverythingIsHeardOnceAndInOrder() {
    for (long seed = 1; seed <= 300; seed++) new Life(seed).run();
  }

  private static final class Life {
    private final long seed;
    private final Random random;
    private final Stores stores = new Stores(3);
    private final List<Listener> listeners = new ArrayList<>();
    private int published;

    private record Listener(Store store, ChannelKind kind, Bytes name, Ear ear) {
      boolean hearsC1() { return kind != ChannelKind.SHARD && !name.equals(Bytes.utf8("c0")); }
    }

    Life(long seed) {
      this.seed = seed;
      random = new Random(seed);
      stores.arrivesLate = random.nextBoolean();
    }

    void run() {
      for (int i = 0; i < 200; i++) {
        act();
        if (random.nextInt(4) == 0) stores.arriveLate();
        for (int steps = random.nextInt(6); steps > 0; steps--) stores.step();
      }
      for (Listener each : listeners) requireOrder(each.ear.heard);
      // What comes now comes on links that hold.
      stores.run();
      for (int i = 0; i < 3; i++) stores.look();
      for (Listener each : listeners) each.ear.heard.clear();
      long receivers = listeners.stream().filter(Listener::hearsC1).count();
      for (int from = 1; from <= 3; from++)
        assertEquals(receivers, stores.store(from).publish(ChannelKind.CHANNEL, "c1", from + ":0"), "seed " + seed);
      stores.run();
      for (Listener each : listeners) {
        assertEquals(each.hearsC1() ? 3 : 0, each.ear.heard.size(),
            "seed " + seed + ", " + each.kind + " " + each.name);
      }
    }

    private void act() {
      Store store = stores.store(1 + random.nextInt(3));
      int what = random.nextInt(20);
      if (what < 10) {
        store.publish(ChannelKind.CHANNEL, "c" + random.nextInt(2), store.id + ":" + ++published);
      } else if (what < 14) {
        ChannelKind kind = ChannelKind.values()[random.nextInt(3)];
        Bytes name = Bytes.utf8(kind == ChannelKind.PATTERN ? "c*" : "c" + random.nextInt(2));
        Listener listener = new Listener(store, kind, name, new Ear());
        store.loop.subscribe(kind, name, listener.ear);
        listeners.add(listener);
      } else if (what < 17 && !listeners.isEmpty()) {
        Listener left = listeners.remove(random.nextInt(listeners.size()));
        requireOrder(left.ear.heard);
        left.store.loop.unsubscribe(left.kind, left.name, left.ear);
      } else if (what == 17) {
        stores.breakLinks();
      } else if (what == 18) {
        listeners.removeIf(each -> each.store == store);
        stores.restart(store.id);
      } else {
        stores.look();
      }
    }

    private void requireOrder(List<String> heard) {
      int[] last = new int[4];
      for (String each : heard) {
        int from = each.charAt(0) - '0';
        int number = Integer.parseInt(each.substring(2));
        assertTrue(number > last[from], "seed " + seed + ": " + heard);
        last[from] = number;
      }
    }
  }

  @Test
  void interestsWithoutCountsFromANewNodeOfTheFirstReleaseAreRead() {
    byte[] request = HexFormat.of().parseHex("0c01010000000000000007000000000000000101010101" + "02612a");
    assertEquals(List.of(new PubSubWire.Change(new ChannelInterest(ChannelKind.PATTERN, Bytes.utf8("a*")), 1)),
        ((PubSubWire.Interests) PubSubWire.read(request)).changes());
  }

  @Test
  void requestsLookLikeThis() {
    ChannelInterest interest = new ChannelInterest(ChannelKind.PATTERN, Bytes.utf8("a*"));
    byte[] counts = PubSubWire.interests(7, 1, PubSubWire.CHANGES, List.of(interest), any -> 300);
    assertEquals("0c010300000000000000070000000000000001010101" + "ac02" + "02612a", hex(counts));
    assertEquals(List.of(new PubSubWire.Change(interest, 300)),
        ((PubSubWire.Interests) PubSubWire.read(counts)).changes());
    Publication publication = new Publication(ChannelKind.SHARD, Bytes.utf8("ab"),
        new RespReply.Bulk(new byte[]{1, 2, 3}, 1, 2));
    publication.encode();
    byte[] messages = PubSubWire.messages(7, 3, 1, List.of(publication));
    assertEquals("0c0102000000000000000700030000000000000001" + "0102" + "026162" + "020203", hex(messages));
    PubSubWire.Messages read = (PubSubWire.Messages) PubSubWire.read(messages);
    assertEquals(Bytes.utf8("ab"), read.publications().getFirst().channel());
    for (int length = 0; length < messages.length; length++) {
      byte[] cut = java.util.Arrays.copyOf(messages, length);
      assertThrows(MalformedBytes.class, () -> PubSubWire.read(cut), "cut at " + length);
    }
    assertTrue(PubSubWire.taken(PubSubWire.TAKEN));
    assertFalse(PubSubWire.taken(PubSubWire.SEND_ALL));
  }

  private static String hex(byte[] bytes) { return HexFormat.of().formatHex(bytes); }
}
