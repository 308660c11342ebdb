package io.vertikv.proof.search;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Connections to one server, each on a thread of its own. All methods block. */
public record ParallelClients(int port, Credentials login, int clients) {
  private static final int PIPELINE = 16;

  /** What one client does. */
  public interface Work {
    /** Returns the number of its requests. */
    long run(RespWire wire) throws IOException, InterruptedException;
  }

  /** Returns the sum of the clients' requests. */
  public long run(Work work) throws InterruptedException {
    Callable<Long> client = () -> {
      try (RespWire wire = login.connect(port)) {
        return work.run(wire);
      }
    };
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      long requests = 0;
      for (Future<Long> each : threads.invokeAll(Collections.nCopies(clients, client))) requests += each.get();
      return requests;
    } catch (ExecutionException failed) {
      throw new TrialFailed("a client has failed", failed.getCause());
    }
  }

  /** Sends the commands with the numbers from {@code from} to before {@code to}, in pipelines. Repeats refused commands. */
  public void send(int from, int to, IntFunction<List<String>> commandOf) throws InterruptedException {
    AtomicInteger next = new AtomicInteger(from);
    run(wire -> {
      long sent = 0;
      for (int first = next.getAndAdd(PIPELINE); first < to; first = next.getAndAdd(PIPELINE)) {
        List<List<String>> batch = IntStream.range(first, Math.min(to, first + PIPELINE)).mapToObj(commandOf).toList();
        for (List<String> refused : exchange(wire, batch)) SearchWire.askPatiently(wire, refused);
        sent += batch.size();
      }
      return sent;
    });
  }

  /** Returns the commands that were refused. */
  private static List<List<String>> exchange(RespWire wire, List<List<String>> batch) throws IOException {
    for (List<String> command : batch) wire.write(command);
    wire.flush();
    List<List<String>> refused = new ArrayList<>();
    for (List<String> command : batch) {
      WireReply reply = wire.read();
      if (SearchWire.isRefusal(reply)) refused.add(command);
      else SearchWire.expectSuccess(command, reply);
    }
    return refused;
  }
}
