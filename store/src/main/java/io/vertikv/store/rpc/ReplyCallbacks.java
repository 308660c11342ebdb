package io.vertikv.store.rpc;

import java.util.function.Consumer;

/** A {@link Transport.ReplyTarget} of two functions, for requests that are not on a hot path. Both run on the caller's loop. */
public record ReplyCallbacks(Consumer<byte[]> onAnswer, Consumer<Transport.RequestFailure> onFailure)
    implements
      Transport.ReplyTarget {
  @Override
  public void answered(byte[] payload) { onAnswer.accept(payload); }

  @Override
  public void failed(Transport.RequestFailure failure) { onFailure.accept(failure); }
}
