package io.vertikv.resp.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.EventKind;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.server.TaskLoop;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Three stores in one thread, whose messages are lost, or come late, until their links hold. */
class SharedSettingTest {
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
    final KeyspaceEvents events = new KeyspaceEvents(new Channels());
    final SharedSetting setting;

    Store(long id, int configured) {
      this.id = id;
      events.tellOf(configured);
      setting = new SharedSetting(events, loop(), this, id);
    }

    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      if (random.nextInt(100) < lost) tasks.add(() -> reply.failed(RequestFailure.LOST));
      else
        tasks.add(() -> stores.get((int) store).setting.asked(id, payload, answer -> {
          if (random.nextInt(100) < lost) tasks.add(() -> reply.failed(RequestFailure.LOST));
          else tasks.add(() -> reply.answered(cutsAnswers ? new byte[0] : answer));
        }));
    }

    @Override
    public void flush() {}
  }

  SharedSettingTest() {
    for (int id = 0; id < STORES; id++) stores.add(new Store(id, id));
    look();
  }

  private void run() { while (!tasks.isEmpty()) tasks.poll().run(); }

  private void look() {
    for (Store store : stores)
      store.setting.look(stores.stream().map(other -> other.id).filter(id -> id != store.id).toList());
    run();
  }

  private void set(int store, int kinds) {
    boolean[] heard = new boolean[1];
    KeyspaceEvents events = stores.get(store).events;
    events.tellOf(kinds);
    events.spread(loop(), () -> heard[0] = true);
    run();
    assertTrue(heard[0]);
  }

  private List<Integer> kinds() { return stores.stream().map(store -> store.events.kinds()).toList(); }

  @Test
  void eachGoesByItsConfigurationUntilSomebodySetsOneForAll() {
    assertEquals(List.of(0, 1, 2), kinds());
    set(1, 7);
    assertEquals(List.of(7, 7, 7), kinds(), "before he is told OK");
    set(2, 0);
    assertEquals(List.of(0, 0, 0), kinds());
  }

  @Test
  void aStoreThatBeginsAnewLearnsItFromTheOthers() {
    set(0, 7);
    stores.set(2, new Store(2, 1));
    stores.get(0).setting.connected(2);
    run();
    assertEquals(List.of(7, 7, 7), kinds());
    stores.set(2, new Store(2, 1));
    look();
    assertEquals(List.of(7, 7, 7), kinds(), "it asks by itself");
  }

  @Test
  void whateverIsLostAllComeToTheSame() {
    for (int round = 0; round < 500; round++) {
      lost = random.nextInt(100);
      for (int i = 0; i < 5; i++) {
        if (random.nextInt(3) == 0) look();
        // Clocks are set, and of several at the same time one wins.
        millis = random.nextInt(10);
        set(random.nextInt(STORES), random.nextInt(1 << 14));
      }
      lost = 0;
      look();
      look();
      assertEquals(1, kinds().stream().distinct().count(), "round " + round + ": " + kinds());
      set(1, round);
      assertEquals(List.of(round, round, round), kinds(), "the last one wins");
    }
  }

  @Test
  void anUndecodableAnswerDoesNotKeepTheClientWaiting() {
    cutsAnswers = true;
    set(1, 7);
    assertEquals(List.of(7, 7, 7), kinds());
  }

  @Test
  void aSettingLooksLikeThis() {
    byte[] bytes = new SharedSetting.Setting(7, 2, EventKind.parse("KEx")).writeTo(new ByteWriter()).toByteArray();
    assertEquals("01" + "0000000000000007" + "0000000000000002" + "00001840", HexFormat.of().formatHex(bytes));
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThrows(MalformedBytes.class,
          () -> SharedSetting.Setting.readFrom(new io.vertikv.store.bytes.ByteReader(cut)));
    }
  }
}
