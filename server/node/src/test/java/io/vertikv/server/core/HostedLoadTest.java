package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.region.RegionTraffic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostedLoadTest {
  private static byte[] key(String name) { return RedisKeys.header(0, name.getBytes(StandardCharsets.UTF_8)); }

  private static List<LoadBucket> buckets(List<byte[]> keys) {
    return HostedLoad.buckets(single(keys), KeyRange.ALL, KeySpaces.UNITS);
  }

  private static List<RegionTraffic.Sample> single(List<byte[]> keys) {
    return keys.stream().map(key -> new RegionTraffic.Sample(key, key)).toList();
  }

  @Test
  void noBucketBeginsBetweenKeysThatAreUsedTogether() {
    List<byte[]> keys = IntStream.range(0, 200).mapToObj(i -> key("key:" + i)).sorted(Arrays::compareUnsigned).toList();
    List<RegionTraffic.Sample> samples = new ArrayList<>(single(keys.subList(0, 100)));
    for (int i = 0; i < 5; i++) samples.add(new RegionTraffic.Sample(keys.getFirst(), keys.getLast()));
    assertTrue(HostedLoad.buckets(samples, KeyRange.ALL, KeySpaces.UNITS).size() > 1, "few span a border");
    for (int i = 0; i < 5; i++) samples.add(new RegionTraffic.Sample(keys.getFirst(), keys.getLast()));
    assertEquals(1, HostedLoad.buckets(samples, KeyRange.ALL, KeySpaces.UNITS).size());
  }

  @Test
  void bucketsBeginWhereARegionCouldBeSplitAndHoldEverything() {
    List<byte[]> keys = new ArrayList<>();
    for (int i = 0; i < 500; i++) keys.add(key("key:" + i));
    List<LoadBucket> buckets = buckets(keys);
    assertTrue(buckets.size() > RegionFlow.BUCKETS_MAX / 2 && buckets.size() <= RegionFlow.BUCKETS_MAX,
        buckets.size() + " buckets");
    assertEquals(500, buckets.stream().mapToLong(LoadBucket::load).sum());
    for (LoadBucket bucket : buckets.subList(1, buckets.size())) {
      assertArrayEquals(RedisKeys.slot(0, slotOf(bucket.start().array())).start(), bucket.start().array(),
          "keys of one slot stay together");
    }
    assertEquals(keys.stream().filter(key -> inBucket(key, buckets, 1)).count(), buckets.get(1).load());
  }

  private static int slotOf(byte[] key) { return new ByteReader(key, 3, 2).u16(); }

  private static boolean inBucket(byte[] key, List<LoadBucket> buckets, int at) {
    return Arrays.compareUnsigned(key, buckets.get(at).start().array()) >= 0
        && Arrays.compareUnsigned(key, buckets.get(at + 1).start().array()) < 0;
  }

  @Test
  void positionsBetweenKeysAreLeftOut() {
    byte[] raw = OrderedKeys.RAW.place(new byte[]{'a', 0});
    byte[] cutName = Arrays.copyOf(key("name"), key("name").length - 3);
    List<LoadBucket> buckets = buckets(
        List.of(new byte[]{'r', 'a'}, new byte[]{'r', 'a', 0}, new byte[]{'r', 'a', 0, 0, -1, -1}, cutName, raw));

    assertEquals(List.of(new LoadBucket(Bytes.of(raw), 1)), buckets);
  }

  /** Commands without keys are routed to a place before all keys. The key 06S has slot 0. */
  @Test
  void noBucketBeginsBeforeTheLeastKey() {
    assertEquals(List.of(new LoadBucket(Bytes.of(RedisKeys.first()), 2)),
        buckets(List.of(RedisKeys.first(), key("06S"))));
  }

  @Test
  void oneHotKeyIsOneBucketAndWhatIsElsewhereIsLeftOut() {
    List<byte[]> keys = new ArrayList<>();
    for (int i = 0; i < 100; i++) keys.add(key("hot"));
    keys.add(key("{hot}:2"));
    assertEquals(List.of(100L, 1L), buckets(keys).stream().map(LoadBucket::load).toList());
    KeyRange other = RedisKeys.slot(0, slotOf(key("hot")) + 1);
    assertEquals(List.of(), HostedLoad.buckets(single(keys), other, KeySpaces.UNITS));
  }
}
