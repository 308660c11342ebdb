package io.vertikv.redis.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.resp.script.TableTarget;
import io.vertikv.resp.session.client.WatchedKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hash whose fields have all expired does not exist, whether or not the sweep has run. */
class ExpiredHashTest {
  private static final Key KEY = new Key(0, new byte[]{'a'});
  /** K is a key, F a field, T a short TTL. HLEN is missing: as in Redis, it counts expired fields of a hash that exists. */
  private static final List<String> WRITES = List.of("HSETEX K PX T FIELDS 1 F 1", "HSETEX K PX T FIELDS 2 F 1 F 2",
      "HSETEX K PX 100000 FIELDS 1 F 1", "HPEXPIRE K T FIELDS 3 F F F", "HPEXPIRE K T FIELDS 3 x y z",
      "HGETEX K PX T FIELDS 1 F", "HDEL K F", "HGETDEL K FIELDS 1 F", "EXPIRE K 600", "HSET K F 1", "DEL K");
  private static final List<String> OTHERS = List.of("HSETNX K F 1", "HINCRBY K F 1", "HINCRBYFLOAT K F 1",
      "HSETEX K KEEPTTL FIELDS 1 F 1", "HSETEX K FNX FIELDS 1 F 1", "HPERSIST K FIELDS 1 F", "HPTTL K FIELDS 3 x y z",
      "HGET K F", "EXISTS K", "TYPE K", "PTTL K", "PERSIST K", "PEXPIRE K T", "RENAME K K", "RENAMENX K K", "COPY K K",
      "MOVE K 1", "SET K 1 NX PX T", "SET K 1 XX KEEPTTL", "MSETNX K 1", "GET K", "LPUSH K 1", "SCARD K", "UNLINK K",
      "SUNIONSTORE K K", "SCAN 0", "SCAN 0 TYPE hash", "KEYS *", "DBSIZE", "DUMP K", "OBJECT ENCODING K");

  private final TableTarget target = new TableTarget(DataTable.COMMANDS);
  private final Databases databases = new Databases();
  private final MemoryTx tx = target.tx();

  private static String run(TableTarget on, String command) throws IOException {
    return String.join(" ",
        on.send(1, Arrays.stream(command.split(" ")).map(word -> word.getBytes(StandardCharsets.UTF_8)).toList()));
  }

  private String run(String command) throws IOException { return run(target, command); }

  @Test
  void aNewHashDoesNotInheritTheTtl() throws IOException {
    run("HSET a old v");
    run("EXPIRE a 600");
    run("HPEXPIRE a 20 FIELDS 1 old");
    tx.advance(30);
    assertEquals("(integer) 0", run("HLEN a"));
    assertEquals("(nil)", run("RANDOMKEY"));
    run("HSET a new v");
    assertEquals("(integer) -1", run("TTL a"));
    assertEquals("(integer) 1", run("HLEN a"));
  }

  @ParameterizedTest
  @CsvSource({"GET gone, true", "TTL gone, true", "KEYS *, true", "HGET hash gone, true", "RAW.GET gone, true",
      "RAW.SCAN g h, true", "GET alive, false", "GET missing, false", "RAW.GET alive, false", "DBSIZE, false"})
  void aReadAnnouncesThatItMayHaveSeenAnExpiry(String read, boolean announces) throws IOException {
    for (String write : List.of("SET gone v PX 20", "SET alive v PX 50", "HSET hash gone v alive v",
        "HPEXPIRE hash 20 FIELDS 1 gone", "RAW.SET gone v PX 20", "RAW.SET alive v PX 50"))
      assertFalse(run(write).contains("error"), write);
    tx.advance(30);
    tx.resetWork();
    assertFalse(run(read).contains("error"));
    assertEquals(announces, tx.work().sawExpiry);
  }

  @Test
  void noReplyDependsOnTheSweep() throws IOException {
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      TableTarget swept = new TableTarget(DataTable.COMMANDS);
      TableTarget lagging = new TableTarget(DataTable.COMMANDS);
      for (int step = 0; step < 200; step++) {
        int millis = random.nextInt(12);
        swept.tx().advance(millis);
        lagging.tx().advance(millis);
        Sweeps.expire(swept.tx(), Integer.MAX_VALUE);
        if (random.nextInt(20) == 0) Sweeps.expire(lagging.tx(), 1);
        String command = command(random);
        assertEquals(run(swept, command), run(lagging, command), "seed " + seed + " step " + step + ": " + command);
      }
      StoredParts.assertOwned(lagging.tx());
    }
  }

  private static String command(Random random) {
    List<String> templates = random.nextBoolean() ? WRITES : OTHERS;
    return String.join(" ",
        Stream.of(templates.get(random.nextInt(templates.size())).split(" ")).map(word -> switch (word) {
          case "K" -> random.nextBoolean() ? "a" : "b";
          case "F" -> String.valueOf("xyz".charAt(random.nextInt(3)));
          case "T" -> String.valueOf(1 + random.nextInt(30));
          default -> word;
        }).toList());
  }

  @Test
  void watchSeesTheLastFieldExpireButNotTheSweep() throws IOException {
    run("HSETEX a PX 20 FIELDS 2 x 1 y 2");
    WatchedKey alive = WatchedKey.see(tx, databases, KEY);
    tx.advance(30);
    assertTrue(WatchedKey.anyTouched(List.of(alive), tx, databases));
    WatchedKey expired = WatchedKey.see(tx, databases, KEY);
    List<WatchedKey> followed = WatchedKey.followDead(List.of(expired), tx);
    Sweeps.expire(tx, 1);
    assertFalse(WatchedKey.anyTouched(List.of(expired), tx, databases));
    assertFalse(WatchedKey.anyTouched(followed, tx, databases));
  }

  @Test
  void theHeaderAloneTellsWhileTheSweepKeepsUp() throws IOException {
    for (int i = 0; i < 300; i++) run("HSETEX a PX " + (1000 + i) + " FIELDS 1 f" + i + " 1");
    run("HSETEX a PX 5000 FIELDS 1 latest 1");
    tx.advance(1200);
    assertExistsWithOneRead(true);
    run("HDEL a latest");
    Sweeps.expire(tx, Integer.MAX_VALUE);
    assertExistsWithOneRead(true);
    tx.advance(5000);
    assertExistsWithOneRead(false);
  }

  private void assertExistsWithOneRead(boolean exists) {
    int[] reads = {0};
    assertEquals(exists, KeyEntry.of(new CountingTx(tx, reads), KEY).exists());
    assertEquals(1, reads[0]);
    Header outline = Header.decode(KeySpaces.UNITS.outline(tx.get(KEY.header())));
    assertEquals(exists, KeyEntry.isAlive(tx, KEY.header(), outline));
  }

  @Test
  void fieldsFromBeforeTheUpgradeAreNeverLost() throws IOException {
    run("HSETEX a PX 9000 FIELDS 1 old 1");
    run("HSETEX a PX 9000 FIELDS 1 older 1");
    // Before cluster version 6 a header ended without the summary.
    byte[] header = tx.get(KEY.header());
    tx.put(KEY.header(), Arrays.copyOf(header, header.length - Header.decode(header).own().remaining()));
    assertEquals("", ownPart());
    run("HSETEX a PX 20 FIELDS 2 x 1 y 1");
    run("HDEL a older");
    tx.advance(30);
    assertEquals("\"1\"", run("HGET a old"));
    Sweeps.expire(tx, Integer.MAX_VALUE);
    assertEquals("\"1\"", run("HGET a old"));
  }

  @Test
  void theSummaryIsPinned() throws IOException {
    tx.clock(1);
    run("HSETEX a PXAT 300 FIELDS 2 x 1 y 1");
    run("HSETEX a PXAT 20 FIELDS 1 z 1");
    assertEquals("03" + "ac02" + "02" + "02026c", ownPart());
    run("HPERSIST a FIELDS 3 x y z");
    assertEquals("", ownPart());
  }

  private String ownPart() { return HexFormat.of().formatHex(Header.decode(tx.get(KEY.header())).own().rest()); }
}
