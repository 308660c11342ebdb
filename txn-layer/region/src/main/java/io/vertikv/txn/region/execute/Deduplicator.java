package io.vertikv.txn.region.execute;

import io.vertikv.txn.Participant;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.once.RequestMemory;
import io.vertikv.txn.region.once.RequestWindow;

/** The leader's half of doing requests once: answers those that were done, and puts new ones into the open batch. On the region's loop. */
final class Deduplicator {
  private final BatchQueue batches;
  private final OutcomeNotifier outcomes;
  private final NoOpRequests idle = new NoOpRequests();
  private RequestMemory requests;

  Deduplicator(BatchQueue batches, OutcomeNotifier outcomes) {
    this.batches = batches;
    this.outcomes = outcomes;
  }

  void remember(RequestMemory memory) { requests = memory; }

  /** Leadership is lost. */
  void drop() {
    requests.dropPending();
    idle.drop();
  }

  /** @param now by the open batch; else by the next one that is written */
  void note(RequestId request, RegionOperation operation, byte[] outcome, boolean now) {
    operation.context().forgottenBefore(before -> {
      if (requests.look(before) instanceof RequestMemory.New) idle.add(before);
    });
    if (!now) idle.add(request, outcome);
    if (now || idle.isFull()) idle.tell(requests, batches);
    if (!now) return;
    requests.pending(request, outcome, batches.open());
    batches.remembers(outcome);
  }

  /** By the open batch, which commits the request's transaction. */
  void noteDone(Participant.Request done) {
    byte[] outcome = done.outcome();
    requests.pending(new RequestId(done.stream(), done.sequence(), false), outcome.length == 0 ? null : outcome,
        batches.open());
    batches.remembers(outcome);
  }

  boolean isNew(Participant.Request request) { return requests.isNewForHandover(request.stream(), request.sequence()); }

  /** True when the request was done before, or may have been: then the operation has its outcome, or a gate. */
  boolean isKnown(RequestId request, RegionOperation operation) {
    if (request.again() && idle.hasAnswered()) idle.tell(requests, batches);
    return switch (requests.look(request)) {
      case RequestMemory.New _ -> false;
      case RequestMemory.Forgotten _ -> {
        outcomes.failed(operation,
            new RegionFailure.Unknown("the request was resent too late to determine whether it was executed"));
        yield true;
      }
      case RequestMemory.Done done -> {
        recall(operation, done);
        yield true;
      }
    };
  }

  private void recall(RegionOperation operation, RequestMemory.Done done) {
    if (done.outcome() == null) {
      outcomes.failed(operation,
          new RegionFailure.Unknown("it was answered before: refused, or with an answer too large to be kept"));
      return;
    }
    operation.codec().recall(done.outcome());
    batches.gate(done.batch(), operation);
  }

  /** See {@link RequestMemory#applied}. */
  boolean applied(RequestWindow.Entry entry) {
    return requests.applied(entry);
  }

  boolean isForgotten(RequestId request) { return requests.look(request) instanceof RequestMemory.Forgotten; }

  boolean refusesHandovers() { return requests.refusesHandovers(); }

  boolean hasMany() { return requests.isLarge(); }

  boolean hasManyOld(long wallMillis) { return hasMany() && requests.isOld(wallMillis); }
}
