package io.vertikv.transfer.copy;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.vertikv.redis.reply.RespReply;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A server on the network, and how to log in there.
 *
 * @param user     empty: the default one
 * @param password empty: nobody logs in, unless a user is named
 * @param tls      null: plain TCP
 */
public record RedisServer(String host, int port, String user, String password,
    SSLContext tls) implements RespLink.Opener {
  public static final int CONNECT_MILLIS = 5_000;
  /** As Redis' repl-timeout. */
  private static final int SILENCE_MILLIS = 60_000;
  private static final Pattern ADDRESS = Pattern.compile("\\[?(.+?)]?:(\\d{1,5})");
  private static final int PORT_MAX = 65_535;

  /** The same login elsewhere. @throws IllegalArgumentException it is no HOST:PORT */
  public RedisServer at(String address) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX)
      throw new IllegalArgumentException(address + " is no HOST:PORT");
    return new RedisServer(parts.group(1), Integer.parseInt(parts.group(2)), user, password, tls);
  }

  /** The masters of this server's Redis Cluster, with their slots. @param link to this server */
  public Map<RedisServer, BitSet> masters(RespLink link) throws IOException {
    Map<RedisServer, BitSet> masters = new LinkedHashMap<>();
    for (RespReply each : ReplyParts.items(link.call("CLUSTER", "SLOTS"))) {
      List<RespReply> range = ReplyParts.items(each);
      List<RespReply> node = ReplyParts.items(range.get(2));
      String named = node.getFirst() instanceof RespReply.Nil ? "" : ReplyParts.text(node.getFirst());
      RedisServer master = at((named.isEmpty() ? host : named) + ":" + ReplyParts.integer(node.get(1)));
      masters.computeIfAbsent(master, _ -> new BitSet()).set((int) ReplyParts.integer(range.get(0)),
          (int) ReplyParts.integer(range.get(1)) + 1);
    }
    return masters;
  }

  /** From PEM files. Empty: the authorities that Java trusts; no certificate of our own. */
  public static SSLContext tls(String authorities, String certificate, String key) throws IOException {
    try {
      SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
      if (!authorities.isEmpty()) builder.trustManager(new File(authorities));
      if (!certificate.isEmpty()) builder.keyManager(new File(certificate), new File(key));
      return ((JdkSslContext) builder.build()).context();
    } catch (IllegalArgumentException unreadable) {
      throw new IOException(unreadable.getMessage(), unreadable);
    }
  }

  @Override
  public RespLink open() throws IOException { return open(CONNECT_MILLIS, SILENCE_MILLIS); }

  /** @param silenceMillis so long a read waits */
  public RespLink open(int connectMillis, int silenceMillis) throws IOException {
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(host, port), connectMillis);
      plain.setSoTimeout(silenceMillis);
      plain.setTcpNoDelay(true);
      Socket socket = tls == null ? plain : encrypted(plain);
      RespLink link = new RespLink(socket.getInputStream(), socket.getOutputStream(), plain);
      if (!user.isEmpty()) link.call("AUTH", user, password);
      else if (!password.isEmpty()) link.call("AUTH", password);
      return link;
    } catch (IOException failure) {
      plain.close();
      throw failure instanceof Refusal
          ? failure
          : new IOException(this + " cannot be reached: " + failure.getMessage(), failure);
    }
  }

  private Socket encrypted(Socket plain) throws IOException {
    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  /** Never the password. */
  @Override
  public String toString() { return host + ":" + port; }
}
