package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Reads and changes the journal of a site's job without its coordinator. */
record StoredJournal(CopyWorld world, Site site) {
  private static final int ENTRIES_MAX = 16;

  /** @param body gets the keys of so many entries */
  <T> T inTransaction(int entries, BiFunction<Tx, List<byte[]>, T> body) {
    List<byte[]> keys = IntStream.range(0, entries).mapToObj(RedisKeys::jobEntry).toList();
    List<RecordAccess.Outcome<T>> outcome = new ArrayList<>();
    SiteNode node = site.running().getFirst();
    node.store().loop().execute(() -> node.records().run(keys, true, tx -> body.apply(tx, keys), outcome::add));
    assertTrue(world.eventually(() -> !outcome.isEmpty()));
    assertNull(outcome.getFirst().failure());
    return outcome.getFirst().content();
  }

  /** Gives a milestone that a coordinator of 1.1.0 would not have recorded a name without a meaning, of the same length. */
  void forgetMilestone(String name) {
    int count = inTransaction(ENTRIES_MAX, (tx, keys) -> {
      int renamed = 0;
      for (byte[] key : keys) {
        byte[] entry = RecordAccess.get(tx, key);
        String text = entry == null ? "" : new String(entry, StandardCharsets.ISO_8859_1);
        if (!text.contains(name)) continue;
        RecordAccess.put(tx, key, text.replace(name, "x".repeat(name.length())).getBytes(StandardCharsets.ISO_8859_1));
        renamed++;
      }
      return renamed;
    });
    assertEquals(1, count);
  }
}
