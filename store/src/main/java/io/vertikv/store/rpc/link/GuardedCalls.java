package io.vertikv.store.rpc.link;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.function.Consumer;

/**
 * Hands requests and answers to those they are for. What breaks there is their own affair: it is thrown in a task of its own, the others are told all
 * the same, and the connection that they share stays.
 */
final class GuardedCalls {
  private final Loop loop;

  GuardedCalls(Loop loop) { this.loop = loop; }

  /** Whoever does not come to answer leaves the other store to its deadline. */
  void asked(Mailbox mailbox, long store, byte[] payload, Consumer<byte[]> answer) {
    try {
      mailbox.asked(store, payload, answer);
    } catch (RuntimeException defect) {
      broke(defect);
    }
  }

  ReplyTarget of(ReplyTarget asker) {
    return new ReplyTarget() {
      @Override
      public void answered(byte[] payload) {
        try {
          asker.answered(payload);
        } catch (RuntimeException defect) {
          broke(defect);
        }
      }

      @Override
      public void failed(RequestFailure failure) {
        try {
          asker.failed(failure);
        } catch (RuntimeException defect) {
          broke(defect);
        }
      }
    };
  }

  private void broke(RuntimeException defect) {
    loop.execute(() -> {
      throw defect;
    });
  }
}
