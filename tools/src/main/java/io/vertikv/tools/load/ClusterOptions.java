package io.vertikv.tools.load;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.server.config.Variables;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that say how a command reaches a cluster's Redis port. */
public final class ClusterOptions {
  private static final Pattern NODE = Pattern.compile("(?m)^\\S+ (\\S+:[1-9]\\d*)@");

  @Option(names = "--host", defaultValue = "127.0.0.1",
      description = "Host of any node, by default ${DEFAULT-VALUE}. Also -h HOST.")
  private String host;

  @Option(names = {"-p", "--port"}, defaultValue = "6379", description = "Its Redis port, by default ${DEFAULT-VALUE}.")
  private int port;

  @Option(names = "--nodes", split = ",", paramLabel = "HOST:PORT",
      description = "Several nodes instead of one, in case one is down. The other nodes are discovered.")
  private List<String> nodes = List.of();

  @Option(names = "--user", paramLabel = "NAME", defaultValue = "",
      description = "An ACL user. The password, also of the default user, is taken from "
          + Variables.CTL_PASSWORD + ".")
  private String user;

  @Option(names = "--tls", description = "Connect over TLS.")
  private boolean tls;

  @Option(names = "--cacert", paramLabel = "FILE", defaultValue = "",
      description = "CA certificates that verify the nodes; by default Java's trust store.")
  private String authorities;

  @Option(names = "--cert", paramLabel = "FILE", defaultValue = "", description = "A client's certificate.")
  private String certificate;

  @Option(names = "--key", paramLabel = "FILE", defaultValue = "",
      description = "Private key of the client certificate, in PKCS #8.")
  private String key;

  /** Makes connections with one node, and with the next when that is down or stalled. Any thread. @throws IOException none of them answers now, or two are of different clusters */
  public RespLink.Opener connect() throws IOException {
    RedisServer named = new RedisServer(host, port, user,
        password(),
        tls ? RedisServer.tls(authorities, certificate, key) : null);
    NodesOfOneCluster cluster = new NodesOfOneCluster(
        nodes.isEmpty() ? List.of(named) : nodes.stream().map(named::at).toList());
    List<RedisServer> discovered = List.of();
    try (RespLink link = cluster.open()) {
      String info = ReplyParts.text(link.call("INFO", "server", "cluster"));
      if (!info.contains("vertikv_version:")) throw new IOException("the server is not a VertiKV node");
      if (info.contains("cluster_enabled:1"))
        discovered = NODE.matcher(ReplyParts.text(link.call("CLUSTER", "NODES"))).results()
            .map(node -> named.at(node.group(1))).toList();
    }
    return cluster.checkedWith(discovered);
  }

  private static String password() { return Objects.requireNonNullElse(System.getenv(Variables.CTL_PASSWORD), ""); }

  /** The Java client, with the same nodes and login. */
  public Future<VertikvClient> client(Vertx vertx) {
    String address = (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    TcpOptions tcp = nodes.isEmpty() ? TcpOptions.of(address) : TcpOptions.of(nodes.toArray(String[]::new));
    NetClientOptions net = tcp.net().setSsl(tls);
    if (tls && !authorities.isEmpty()) net.setTrustOptions(new PemTrustOptions().addCertPath(authorities));
    if (tls && !certificate.isEmpty())
      net.setKeyCertOptions(new PemKeyCertOptions().setCertPath(certificate).setKeyPath(key));
    return VertikvClient.connect(vertx, tcp.withNet(net),
        ClientOptions.defaults().withUser(user).withPassword(password()));
  }

  /** No database has a key. */
  public static boolean isEmpty(RespLink.Opener cluster) throws IOException {
    try (ClusterLink link = new ClusterLink(cluster)) {
      return !link.hasRedisKeys();
    }
  }
}
