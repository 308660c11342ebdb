package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Connections to a cluster on which a test answers chosen requests, or acts just before them. Requests pass one by one. */
final class InterceptedCluster implements RespLink.Opener {
  /** What happens at a request. */
  @FunctionalInterface
  interface Interception {
    /** Null: the cluster answers. */
    RespReply reply() throws IOException;
  }

  private final SimThreads threads;
  private final RespLink.Opener cluster;
  /** By a regular expression for the start of a request's words, with spaces between them. */
  private final Map<String, Interception> interceptions = new TreeMap<>();
  private List<byte[]> request;
  private RespLink link;

  InterceptedCluster(SimThreads threads, RespLink.Opener cluster) {
    this.threads = threads;
    this.cluster = cluster;
  }

  void on(String request, Interception interception) { interceptions.put(request, interception); }

  void once(String request, Interception interception) {
    on(request, () -> {
      interceptions.remove(request);
      return interception.reply();
    });
  }

  void refuse(String request, String error) { on(request, () -> RespReply.error(error)); }

  /** During an interception: the request. */
  List<byte[]> request() { return request; }

  /** During an interception: the request's connection to the cluster. */
  RespLink link() { return link; }

  @Override
  public CopyRuntime runtime() { return cluster.runtime(); }

  @Override
  public RespLink open() throws IOException {
    RespLink link = cluster.open();
    Replies replies = new Replies();
    return new RespLink(replies, new ByteArrayOutputStream() {
      @Override
      public void flush() throws IOException {
        RespInput requests = new RespInput(new ByteSource(new ByteArrayInputStream(toByteArray())));
        reset();
        while (requests.source().peek() >= 0) replies.add(answer(requests.command(), link));
      }
    }, link);
  }

  private RespReply answer(List<byte[]> request, RespLink link) throws IOException {
    String words = request.stream().map(word -> new String(word, StandardCharsets.ISO_8859_1))
        .collect(Collectors.joining(" "));
    Optional<String> matched = interceptions.keySet().stream()
        .filter(each -> Pattern.compile(each).matcher(words).lookingAt()).findFirst();
    this.request = request;
    this.link = link;
    RespReply reply = matched.isPresent() ? interceptions.get(matched.get()).reply() : null;
    if (reply != null) return reply;
    link.send(List.of(request));
    return link.in().reply();
  }

  private final class Replies extends InputStream {
    private final Queue<ByteArrayInputStream> unread = new ArrayDeque<>();

    void add(RespReply reply) { unread.add(new ByteArrayInputStream(RespEncoder.encoded(reply, 2).bytes())); }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
      if (unread.isEmpty() && !threads.await(() -> !unread.isEmpty(), SimThreads.FOREVER, true))
        throw ClusterLink.interrupted();
      int count = unread.element().read(into, at, length);
      if (unread.element().available() == 0) unread.remove();
      return count;
    }
  }
}
