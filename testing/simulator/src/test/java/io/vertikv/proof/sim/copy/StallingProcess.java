package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The connections of a process that creates a lease, and later stands still, as after SIGSTOP, just before a certain request. */
final class StallingProcess implements RespLink.Opener {
  private final SimThreads threads;
  private final RespLink.Opener cluster;
  private final Pattern request;
  private boolean hasLease;
  private boolean isStalled;
  private boolean hasWoken;

  /** @param request a regular expression for the request's words, with spaces between them */
  StallingProcess(SimThreads threads, RespLink.Opener cluster, String request) {
    this.threads = threads;
    this.cluster = cluster;
    this.request = Pattern.compile(request, Pattern.DOTALL);
  }

  boolean isStalled() { return isStalled; }

  void wake() { hasWoken = true; }

  @Override
  public CopyRuntime runtime() { return cluster.runtime(); }

  @Override
  public RespLink open() throws IOException {
    RespLink link = cluster.open();
    ByteSource replies = link.in().source();
    return new RespLink(new InputStream() {
      @Override
      public int read() throws IOException { return replies.peek() < 0 ? -1 : replies.next(); }

      @Override
      public int read(byte[] into, int at, int length) throws IOException {
        if (replies.peek() < 0) return -1;
        into[at] = (byte) replies.next();
        return 1;
      }
    }, new ByteArrayOutputStream() {
      @Override
      public void flush() throws IOException {
        byte[] requests = toByteArray();
        reset();
        forward(requests, link);
      }
    }, link);
  }

  private void forward(byte[] requests, RespLink link) throws IOException {
    List<List<byte[]>> commands = new ArrayList<>();
    for (RespInput in = new RespInput(new ByteSource(new ByteArrayInputStream(requests))); in.source().peek() >= 0;) {
      commands.add(in.command());
      String words = commands.getLast().stream().map(word -> new String(word, StandardCharsets.ISO_8859_1))
          .collect(Collectors.joining(" "));
      hasLease |= words.startsWith("RETENTION CREATE");
      isStalled |= hasLease && request.matcher(words).matches();
    }
    if (isStalled && !hasWoken && !threads.await(() -> hasWoken, SimThreads.FOREVER, true))
      throw ClusterLink.interrupted();
    link.send(commands);
  }
}
