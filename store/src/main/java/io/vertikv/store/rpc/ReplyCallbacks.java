package io.vertikv.store.rpc;

import java.util.function.Consumer;

/** A {@link Transport.ReplyTarget} of two functions, which both run on the caller's loop. Control paths use {@link StoreRequests}. */
public record ReplyCallbacks(Consumer<byte[]> onAnswer, Consumer<Transport.RequestFailure> onFailure)
    implements
      Transport.ReplyTarget {
  @Override
  public void answered(byte[] payload) { onAnswer.accept(payload); }

  @Override
  public void failed(Transport.RequestFailure failure) { onFailure.accept(failure); }
}
