package io.vertikv.resp.eval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.server.TaskLoop;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three stores in one thread, whose messages are lost, or come late, until their links hold. */
class SharedScriptsTest {
  private static final int STORES = 3;

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Store> stores = new ArrayList<>();
  private final Random random = new Random(5);
  /** Of each message, in percent. */
  private int lost;
  private boolean cutsAnswers;
  private long millis = 1;

  private Loop loop() { return new TaskLoop(tasks, () -> 0, () -> millis); }

  private final class Store implements Transport {
    final long id;
    final ScriptTexts texts = new ScriptTexts();
    final SharedScripts shared = new SharedScripts(texts, new SlowScripts(), loop(), this);
    int sentBytes;

    Store(long id) { this.id = id; }

    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      sentBytes += payload.length;
      if (random.nextInt(100) < lost) tasks.add(() -> reply.failed(RequestFailure.LOST));
      else
        tasks.add(() -> stores.get((int) store).shared.asked(id, payload, answer -> {
          if (random.nextInt(100) < lost) tasks.add(() -> reply.failed(RequestFailure.LOST));
          else tasks.add(() -> reply.answered(cutsAnswers ? new byte[0] : answer));
        }));
    }

    @Override
    public void flush() {}

    Set<String> known() {
      Set<String> known = new TreeSet<>();
      for (ScriptTexts.Kept each : texts.loaded())
        known.add(new String(each.script().text(), StandardCharsets.US_ASCII));
      return known;
    }
  }

  SharedScriptsTest() {
    for (int id = 0; id < STORES; id++) stores.add(new Store(id));
    look();
  }

  private void run() { while (!tasks.isEmpty()) tasks.poll().run(); }

  private void look() {
    for (Store store : stores)
      store.shared.look(stores.stream().map(other -> other.id).filter(id -> id != store.id).toList());
    run();
  }

  private static Script script(String text) { return Script.of(text.getBytes(StandardCharsets.US_ASCII)); }

  private void load(int store, String text) {
    boolean[] heard = new boolean[1];
    ScriptTexts texts = stores.get(store).texts;
    boolean isNew = !texts.isLoaded(script(text).hash());
    stores.get(store).shared.tell(texts.load(script(text), millis), isNew, loop(), () -> heard[0] = true);
    run();
    assertTrue(heard[0]);
  }

  private void flush(int store) {
    stores.get(store).texts.flush(millis);
    stores.get(store).shared.tell(null, true, loop(), () -> {});
    run();
  }

  private void allKnow(Set<String> wanted) {
    for (Store store : stores) assertEquals(wanted, store.known(), "store " + store.id);
  }

  @Test
  void anUndecodableAnswerStopsNeitherTheClientNorLaterOffers() {
    cutsAnswers = true;
    load(1, "return 1");
    look();
    cutsAnswers = false;
    stores.set(2, new Store(2));
    stores.get(1).shared.connected(2);
    run();
    allKnow(Set.of("return 1"));
  }

  @Test
  void whatIsLoadedAtOneIsKnownAtAllBeforeHeIsTold() {
    load(1, "return 1");
    allKnow(Set.of("return 1"));
    flush(2);
    allKnow(Set.of());
    load(0, "return 1");
    allKnow(Set.of("return 1"));
  }

  @Test
  void oneThatIsKnownIsNotSentAgain() {
    load(1, "return 1");
    int before = stores.get(1).sentBytes;
    load(1, "return 1");
    assertEquals(before, stores.get(1).sentBytes);
  }

  @Test
  void aStoreThatBeginsAnewLearnsThemAndKeepsItsOwn() {
    String large = "return '" + "x".repeat(700_000) + "'";
    load(0, large);
    load(0, large + ".. 'y'");
    load(0, "return 1");
    flush(1);
    load(0, large);
    load(0, large + ".. 'y'");
    stores.set(2, new Store(2));
    // A client is faster than the others' connections; clocks differ by less than it takes to start.
    millis += 100;
    load(2, "return 2");
    stores.get(0).shared.connected(2);
    look();
    allKnow(Set.of(large, large + ".. 'y'", "return 2"));
  }

  @Test
  void flushingDropsWhatWasOnlyRun() {
    stores.get(0).texts.add(script("return 7"));
    flush(1);
    assertEquals(0, stores.get(0).texts.count());
  }

  @Test
  void whateverIsLostAllComeToTheSame() {
    for (int round = 0; round < 300; round++) {
      lost = random.nextInt(100);
      for (int i = 0; i < 6; i++) {
        millis++;
        if (random.nextInt(3) == 0) look();
        if (random.nextInt(5) == 0) flush(random.nextInt(STORES));
        else load(random.nextInt(STORES), "return " + random.nextInt(5));
      }
      lost = 0;
      for (int i = 0; i < 3; i++) look();
      allKnow(stores.getFirst().known());
      millis++;
      load(1, "return 'last'");
      assertTrue(stores.getFirst().known().contains("return 'last'"));
    }
  }

  @Test
  @Tag("slow")
  void tooManyPushOutWhatWasNotAskedForTheLongest() {
    ScriptTexts texts = new ScriptTexts();
    String text = " ".repeat(16 << 20);
    for (int i = 0; i < 5; i++) {
      texts.load(script("return " + i + text), 1);
      texts.find(script("return 0" + text).hash());
    }
    assertEquals(3, texts.count());
    assertTrue(texts.isLoaded(script("return 0" + text).hash()));
    assertTrue(texts.bytes() <= ScriptTexts.BYTES_MAX);
  }

  @Test
  void theWireLooksLikeThis() {
    ScriptTexts.Kept kept = new ScriptTexts.Kept(script("x"), 3);
    byte[] texts = ScriptsWire.texts(2, List.of(kept));
    byte[] hashes = ScriptsWire.hashes(2, List.of(kept));
    byte[] answer = ScriptsWire.answer(new ScriptsWire.Answer(2, List.of(0, 5), null));
    assertEquals("0e010000000000000002" + "0101" + "0000000000000003" + "0178", HexFormat.of().formatHex(texts));
    assertEquals("0e010000000000000002" + "0201" + "0000000000000003" + kept.script().hash(),
        HexFormat.of().formatHex(hashes));
    assertEquals("010000000000000002" + "020005", HexFormat.of().formatHex(answer));
    assertEquals(List.of(0, 5), ScriptsWire.answer(answer).numbers());
    RunningFunction running = new RunningFunction("f", List.of(new byte[]{'x'}), 9);
    byte[] told = ScriptsWire.answer(new ScriptsWire.Answer(2, List.of(), running));
    assertEquals("010000000000000002" + "00" + "0166" + "09" + "010178", HexFormat.of().formatHex(told));
    assertEquals("f", ScriptsWire.answer(told).running().name());
    assertEquals("0e010000000000000002" + "0301" + "01", HexFormat.of().formatHex(ScriptsWire.kill(2, true)));
    assertEquals("0e010000000000000002" + "0400", HexFormat.of().formatHex(ScriptsWire.running(2)));
    for (byte[] each : List.of(texts, hashes))
      for (int length = 1; length < each.length; length++) {
        byte[] cut = Arrays.copyOf(each, length);
        assertThrows(MalformedBytes.class, () -> ScriptsWire.request(cut));
      }
  }
}
