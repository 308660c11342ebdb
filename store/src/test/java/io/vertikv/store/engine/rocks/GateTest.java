package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GateTest {
  private final Gate gate = new Gate("the engine");

  @Test
  void aThreadThatEntersDuringExclusiveWorkWaitsAndFindsTheGateAsTheWorkLeftIt() throws Exception {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    assertTrue(gate.runExclusively(() -> {
      Thread.ofPlatform().daemon().start(() -> {
        try {
          gate.enter();
          outcome.complete("entered");
        } catch (IllegalStateException closed) {
          outcome.complete(closed.getMessage());
        }
      });
      while (gate.inside() < 2 && !outcome.isDone()) Thread.onSpinWait();
      gate.close();
    }));
    assertEquals("the engine is closed", outcome.get(30, TimeUnit.SECONDS));
    assertTrue(gate.awaitEmpty(0));
  }

  @Test
  void anInterruptIsKeptAndDoesNotEndTheWait() {
    gate.close();
    Thread.currentThread().interrupt();
    boolean empty = gate.awaitEmpty(0);
    assertTrue(Thread.interrupted() && empty);
  }
}
