package io.vertikv.transfer.job;

import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Carries a coordinator's requests to the workers, also to its own. Any thread; does not block. */
final class WorkLink {
  private static final long DEADLINE_NANOS = TimeUnit.MILLISECONDS.toNanos(JobWorker.ANSWER_WAIT_MILLIS + 2_500);

  /** What has come of a request. */
  sealed interface Reply {}

  record Answered(WorkAnswer answer) implements Reply {}

  /** @param reachable another request could be sent */
  record Unanswered(boolean mayHaveArrived, boolean reachable) implements Reply {}

  private final long self;
  private final JobHost host;
  private final JobWorker own;

  WorkLink(long self, JobHost host, JobWorker own) {
    this.self = self;
    this.host = host;
    this.own = own;
  }

  /** @param told is called once, on the home loop */
  void ask(long store, WorkRequest request, Consumer<Reply> told) {
    host.loop().execute(() -> {
      if (store == self) own.asked(request, answer -> told.accept(new Answered(answer)));
      else send(store, request, told);
    });
  }

  private void send(long store, WorkRequest request, Consumer<Reply> told) {
    StoreRequests requests = StoreRequests.within(DEADLINE_NANOS, host.loop(), host.transport());
    requests.ask(store, request.encode(), WorkAnswer::decode).start(
        answer -> told.accept(new Answered(answer)),
        failure -> told.accept(unanswered(store, failure)));
  }

  private Unanswered unanswered(long store, NoAnswer failure) {
    return new Unanswered(failure != Transport.RequestFailure.NOT_SENT, host.reaches().test(store));
  }
}
