package io.vertikv.store.rpc;

/** Why a request of {@link StoreRequests} has no usable answer: the transport has failed, or the decoder has. */
public sealed interface NoAnswer permits Transport.RequestFailure, NoAnswer.Undecodable {
  /**
   * The store has answered, so it may have acted on the request.
   *
   * @param reason the decoder's message
   */
  record Undecodable(String reason) implements NoAnswer {}
}
