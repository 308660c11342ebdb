package io.vertikv.proof.sim.copy;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One pipeline stays in the socket of a stalled node: its sender times out, and the node runs it much later. */
final class LateRequest {
  private static final Pattern MULTI = Pattern.compile("MULTI$");
  private static final Pattern EXEC = Pattern.compile("EXEC$");

  private final Pattern delayed;
  private final Pattern overtaking;
  private List<List<byte[]>> held;
  private RespLink stalled;
  private boolean delivered;

  /**
   * Both are regular expressions for the start of a request's words, with spaces between them.
   *
   * @param delayed    the first pipeline with such a request is held, and is cut off behind that request or its block
   * @param overtaking it runs just before such a request
   */
  LateRequest(String delayed, String overtaking) {
    this.delayed = Pattern.compile(delayed);
    this.overtaking = Pattern.compile(overtaking);
  }

  boolean isHeld() { return held != null; }

  boolean isDelivered() { return delivered; }

  void deliver() throws IOException {
    delivered = true;
    exchange(stalled, held);
    stalled.close();
  }

  RespLink.Opener around(RespLink.Opener cluster) {
    RespLink.Opener opener = () -> around(cluster.open());
    return opener.in(cluster.runtime());
  }

  private RespLink around(RespLink link) {
    Replies replies = new Replies();
    return new RespLink(replies, new ByteArrayOutputStream() {
      /** A restore tries its permissions in a block that it never runs. */
      private boolean probes;

      @Override
      public void flush() throws IOException {
        RespInput in = new RespInput(new ByteSource(new ByteArrayInputStream(toByteArray())));
        reset();
        List<List<byte[]>> requests = new ArrayList<>();
        while (in.source().peek() >= 0) requests.add(in.command());
        probes |= requests.size() == 1 && indexIn(requests, MULTI) == 0;
        replies.unread = new ByteArrayInputStream(probes ? exchange(link, requests) : pass(link, requests));
      }
    }, () -> {
      if (!link.equals(stalled)) link.close();
    });
  }

  private byte[] pass(RespLink link, List<List<byte[]>> requests) throws IOException {
    int at = indexIn(requests, delayed);
    if (held == null && at >= 0) {
      held = requests.subList(0, Math.max(at, indexIn(requests, EXEC)) + 1);
      stalled = link;
      throw new SocketTimeoutException("Read timed out");
    }
    if (held != null && !delivered && indexIn(requests, overtaking) >= 0) deliver();
    return exchange(link, requests);
  }

  /** -1: there is no such request. */
  private static int indexIn(List<List<byte[]>> requests, Pattern wanted) {
    for (int i = 0; i < requests.size(); i++) {
      String line = requests.get(i).stream().map(word -> new String(word, StandardCharsets.ISO_8859_1))
          .collect(Collectors.joining(" "));
      if (wanted.matcher(line).lookingAt()) return i;
    }
    return -1;
  }

  private static byte[] exchange(RespLink link, List<List<byte[]>> requests) throws IOException {
    link.send(requests);
    ByteArrayOutputStream replies = new ByteArrayOutputStream();
    for (int i = 0; i < requests.size(); i++) replies.writeBytes(RespEncoder.encoded(link.in().reply(), 2).bytes());
    return replies.toByteArray();
  }

  private static final class Replies extends InputStream {
    private InputStream unread = InputStream.nullInputStream();

    @Override
    public int read() throws IOException { return unread.read(); }

    @Override
    public int read(byte[] into, int at, int length) throws IOException { return unread.read(into, at, length); }
  }
}
