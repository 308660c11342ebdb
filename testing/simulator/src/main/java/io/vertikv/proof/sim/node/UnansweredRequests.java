package io.vertikv.proof.sim.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The requests that one store has received and not answered, as its links count them for a {@link BlockedLoop}. */
final class UnansweredRequests {
  private record Request(SimLoop at, long fromStore) {}

  /** By the number of their arrival. */
  private final Map<Long, Request> requests = new LinkedHashMap<>();
  private long arrived;

  /** Returns what takes the answer in place of {@code answer}. */
  Consumer<byte[]> add(SimLoop at, long fromStore, Consumer<byte[]> answer) {
    long number = arrived++;
    requests.put(number, new Request(at, fromStore));
    return payload -> {
      requests.remove(number);
      answer.accept(payload);
    };
  }

  /** A new connection knows nothing of the old one's requests. */
  void disconnected(long store) {
    requests.values().removeIf(request -> request.fromStore == store);
  }

  List<Long> storesWaitingFor(SimLoop loop) {
    return requests.values().stream().filter(request -> request.at == loop).map(Request::fromStore).distinct().toList();
  }
}
