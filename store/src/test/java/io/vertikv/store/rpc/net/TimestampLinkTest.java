package io.vertikv.store.rpc.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.ReplyCallbacks;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The timestamp loops of stores that each have their own Vert.x. A store answers with its id. */
class TimestampLinkTest {
  private static final int RETRY_MILLIS = 5;

  private final List<Vertx> instances = new ArrayList<>();
  private final List<SocketStore> stores = new ArrayList<>();
  private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
  private final TestAuthority authority = new TestAuthority("ours");
  @TempDir
  private Path folder;

  @AfterEach
  void close() {
    unblocked.complete(null);
    stores.forEach(SocketStore::stop);
    instances.forEach(vertx -> SocketStore.await(vertx.close()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void timestampsPassWhileAllOtherLoopsOfBothStoresAreBlocked(boolean encrypted) throws IOException {
    SocketStore asking = store(1, encrypted);
    SocketStore oracle = store(2, encrypted);
    asking.connectTo(oracle);
    assertEquals(2, ask(asking, 2));
    for (SocketStore store : stores) store.loops.forEach(this::block);
    for (int i = 0; i < 100; i++) assertEquals(2, ask(asking, 2));
  }

  @Test
  void theLinkLeadsToOneStoreAtATime() throws IOException {
    SocketStore asking = store(1, false);
    asking.connectTo(store(2, false), store(3, false));
    assertEquals(2, ask(asking, 2));
    assertEquals(3, ask(asking, 3));
    TimestampLink link = asking.network.timestampLink();
    assertFalse(SocketStore.await(CompletableFuture.supplyAsync(() -> link.reaches(2), link.loop()::execute)));
    assertEquals(2, ask(asking, 2));
  }

  private SocketStore store(long id, boolean encrypted) throws IOException {
    instances.add(Vertx.vertx());
    Optional<TlsFiles> tls = encrypted
        ? Optional.of(authority.writeTo(Files.createDirectory(folder.resolve("store" + id)), true))
        : Optional.empty();
    stores.add(new SocketStore(instances.getLast(), new StoreIdentity(SocketStore.CLUSTER, id, 1), 2, tls));
    return stores.getLast();
  }

  private void block(Loop loop) {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    loop.execute(() -> {
      blocked.complete(null);
      unblocked.join();
    });
    SocketStore.await(blocked);
  }

  private static int ask(SocketStore asking, long store) {
    CompletableFuture<Byte> answer = new CompletableFuture<>();
    TimestampLink link = asking.network.timestampLink();
    link.loop().execute(() -> askUntilAnswered(link, store, answer));
    return SocketStore.await(answer);
  }

  private static void askUntilAnswered(TimestampLink link, long store, CompletableFuture<Byte> answer) {
    link.connectTo(store);
    link.transport().request(store, new byte[]{(byte) RequestKind.TIMESTAMPS.code()}, Transport.NO_DEADLINE,
        new ReplyCallbacks(
            payload -> answer.complete(payload[0]),
            _ -> link.loop().schedule(RETRY_MILLIS, () -> askUntilAnswered(link, store, answer))));
    link.transport().flush();
  }
}
