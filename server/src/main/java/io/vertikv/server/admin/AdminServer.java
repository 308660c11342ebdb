package io.vertikv.server.admin;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import io.vertikv.server.config.Variables;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.SettingValue;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.DisconnectLogFilter;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin port: /healthz (the process answers), /readyz (it should get traffic), /metrics (Prometheus), /config (what
 * is in force, secrets masked), /cluster (stores and groups), /placement/… (what the placement leader knows and does). All of
 * this is read-only; {@code vertikv ctl} changes the members with POST /cluster/add-peer and its like, and what placement does
 * with POST /placement/…; /follow is the {@link FollowPage}. It starts first and stops last, so that a node which starts or
 * drains can be seen. Credentials are checked before the path is looked at, so a new route needs them by default.
 */
public final class AdminServer implements Service {
  private static final Logger log = LoggerFactory.getLogger(AdminServer.class);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String JSON = "application/json";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final int HEADER_BYTES_MAX = 16 << 10;
  private static final int IDLE_SECONDS = 60;
  /** Probes and scrapers have no password. */
  private static final Set<String> OPEN = Set.of("/healthz", "/readyz", "/metrics");
  private static final String LOGIN = ". For vertikv ctl, put the password into " + Variables.CTL_PASSWORD
      + " and name a user other than default with --user; for curl, use -u default\n";
  private static final String PROTECTED = "protected mode: while the default user has no password, only this machine is served. "
      + "Set server.requirepass, or acl.protected-mode = false in a trusted network\n";
  private static final Pattern BASIC = Pattern
      .compile("(?i:basic) +((?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)");
  private static final String CLUSTER = "/cluster";
  private static final List<String> ACTIONS = Stream.of(ClusterAdmin.Action.values()).map(ClusterAdmin.Action::word)
      .toList();

  /** What an address answers. */
  private record Page(int status, String type, String body) {}

  private final Vertx vertx;
  private final EffectiveConfig config;
  private final PrometheusMeterRegistry meters;
  private final Readiness readiness;
  private final AdminBackend door;
  private final Optional<Certificates> certificates;
  private HttpServer server;

  public AdminServer(Vertx vertx, EffectiveConfig config, PrometheusMeterRegistry meters, Readiness readiness,
      AdminBackend door, Optional<Certificates> certificates) {
    this.door = door;
    this.certificates = config.node().tls().admin() ? certificates : Optional.empty();
    this.vertx = vertx;
    this.config = config;
    this.meters = meters;
    this.readiness = readiness;
  }

  @Override
  public String name() { return "admin"; }

  @Override
  public Future<?> start() {
    HttpServerOptions options = new HttpServerOptions().setMaxHeaderSize(HEADER_BYTES_MAX)
        .setIdleTimeout(IDLE_SECONDS).setReusePort(false)
        // There are no web sockets here, and what waits for them fails with every request beyond 128 in a pipeline.
        .setPerFrameWebSocketCompressionSupported(false).setPerMessageWebSocketCompressionSupported(false);
    certificates.ifPresent(files -> files.applyTo(options));
    server = vertx.createHttpServer(options);
    server.requestHandler(this::answer);
    server.connectionHandler(DisconnectLogFilter::ignore);
    server.exceptionHandler(failure -> log.info("admin connection refused: {}", failure.getMessage()));
    certificates.ifPresent(files -> files.renewed(server::updateSSLOptions));
    int port = config.node().listen().adminPort();
    String host = config.node().listen().bind();
    return Ports.explain(server.listen(port, host), "admin-port", host, port);
  }

  @Override
  public Future<?> stop() { return server == null ? Future.succeededFuture() : server.close(); }

  @Override
  public Optional<OpenPort> listening() {
    String host = config.node().listen().bind();
    return Optional.of(new OpenPort("admin HTTP", host, server.actualPort(),
        "curl " + (certificates.isPresent() ? "https://" : "http://") + Ports.reachable(host, server.actualPort())
            + "/readyz"));
  }

  private void answer(HttpServerRequest request) {
    boolean read = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
    boolean placement = request.path() != null && request.path().startsWith(PlacementPages.PATH);
    boolean follow = FollowPage.PATH.equals(request.path());
    boolean change = request.method() == HttpMethod.POST
        && (placement || follow || request.path().startsWith(CLUSTER + "/"));
    Page refusal = !read && !change ? new Page(405, TEXT, "only GET and HEAD\n") : refusal(request, change);
    if (refusal != null) {
      send(request, refusal);
      return;
    }
    Future<Page> page = follow
        ? follow(request, change)
        : placement ? placement(request, change) : change ? changed(request) : page(request.path());
    // Not onComplete: Vert.x drops the exception of a listener if the future has no context.
    page.otherwise(failure -> failed(request, failure)).andThen(made -> send(request, made.result()))
        .onFailure(failure -> log.error("admin request {} could not be answered", request.path(), failure));
  }

  /** Null: it may be answered. */
  private Page refusal(HttpServerRequest request, boolean change) {
    if (request.path() != null && OPEN.contains(request.path())) return null;
    // Browsers add this header to every POST, and a cached password too. No page is served from here, so it is another site's.
    if (change && request.getHeader("origin") != null)
      return new Page(403, TEXT, "changes from web pages are not allowed\n");
    String credentials = credentials(request.getHeader("authorization"));
    int colon = credentials.indexOf(':');
    byte[] name = colon < 0 ? null : credentials.substring(0, colon).getBytes(StandardCharsets.ISO_8859_1);
    byte[] password = credentials.substring(colon + 1).getBytes(StandardCharsets.ISO_8859_1);
    String client = String.valueOf(request.remoteAddress());
    return switch (door.guard().admit(name, password, change, client, isLocal(request), System.currentTimeMillis())) {
      case ALLOWED -> null;
      case NOT_YET -> new Page(503, TEXT, "the store has not started\n");
      case UNKNOWN_USER ->
        new Page(401, TEXT, (name == null ? "a password is needed" : "wrong user or password") + LOGIN);
      case PROTECTED -> new Page(403, TEXT, PROTECTED);
      case NOT_ALLOWED ->
        new Page(403, TEXT, "this needs a user who may run CONFIG " + (change ? "SET" : "GET") + "\n");
    };
  }

  private static boolean isLocal(HttpServerRequest request) {
    String peer = request.remoteAddress() == null ? null : request.remoteAddress().hostAddress();
    InetAddress address = peer == null ? null : NetUtil.createInetAddressFromIpAddressString(peer);
    return address != null && address.isLoopbackAddress();
  }

  /** Of HTTP's basic scheme, a char for each byte; empty: there are none. */
  private static String credentials(String header) {
    Matcher basic = BASIC.matcher(header == null ? "" : header);
    return basic.matches() ? new String(Base64.getDecoder().decode(basic.group(1)), StandardCharsets.ISO_8859_1) : "";
  }

  private Future<Page> placement(HttpServerRequest request, boolean change) {
    PlacementPages pages = door.placement();
    if (pages == null) return Future.succeededFuture(new Page(503, TEXT, "the store has not started\n"));
    Map<String, String> parameters = new TreeMap<>();
    request.params().forEach(each -> parameters.put(each.getKey(), each.getValue()));
    return pages.ask(change, request.path().substring(PlacementPages.PATH.length()), parameters)
        .map(said -> new Page(said.status(), JSON, said.body().encodePrettily() + "\n"));
  }

  private Future<Page> follow(HttpServerRequest request, boolean change) {
    FollowPage follow = door.follow();
    if (follow == null) return Future.succeededFuture(new Page(503, TEXT, "the store has not started\n"));
    if (!change)
      return vertx.executeBlocking(() -> new Page(200, JSON, follow.report().encodePrettily() + "\n"), false);
    String length = Objects.requireNonNullElse(request.getHeader("content-length"), "");
    // A browser sends no such type to another site without asking it first.
    if (!JSON.equals(request.getHeader("content-type")) || !length.matches("\\d{1,9}")
        || Integer.parseInt(length) > FollowPage.BODY_BYTES_MAX)
      return Future
          .succeededFuture(new Page(400, TEXT, "a short body of the type " + JSON + " is needed, with its length\n"));
    Context loop = vertx.getOrCreateContext();
    return request.body().map(Buffer::toJsonObject).transform(order -> {
      if (order.failed()) return Future.succeededFuture(new Page(400, TEXT, "the body is not a JSON object\n"));
      Promise<Page> done = Promise.promise();
      follow.change(order.result(),
          reply -> loop.runOnContext(_ -> done.complete(reply instanceof RespReply.Failure(String text)
              ? new Page(409, TEXT, text + "\n")
              : new Page(200, JSON, follow.status().encodePrettily() + "\n"))));
      return done.future();
    });
  }

  private Future<Page> changed(HttpServerRequest request) {
    Optional<ClusterAdmin.Action> action = ClusterAdmin.Action.of(request.path().substring(CLUSTER.length() + 1));
    String store = request.getParam("store", "");
    if (action.isEmpty()) return Future.succeededFuture(new Page(404, TEXT, "there are " + ACTIONS + "\n"));
    if (!store.matches("[0-9]{1,18}"))
      return Future.succeededFuture(new Page(400, TEXT, "?store= needs a store's id\n"));
    return cluster(admin -> admin.act(action.get(), Long.parseLong(store)));
  }

  private Future<Page> cluster(Function<ClusterAdmin, Future<JsonObject>> ask) {
    ClusterAdmin admin = door.admin();
    if (admin == null) return Future.succeededFuture(new Page(503, TEXT, "the store has not started\n"));
    return ask.apply(admin).map(said -> new Page(200, JSON, said.encodePrettily() + "\n"));
  }

  /** What takes long is made on a worker: this loop also serves Redis clients. Some gauges ask the operating system. */
  private Future<Page> page(String path) {
    return switch (path == null ? "" : path) {
      case "/healthz" -> Future.succeededFuture(new Page(200, TEXT, "ok\n"));
      case "/readyz" -> Future.succeededFuture(ready());
      case "/metrics" -> vertx.executeBlocking(() -> new Page(200, PROMETHEUS, meters.scrape()), false);
      case "/config" -> vertx.executeBlocking(() -> new Page(200, JSON, settings().encodePrettily() + "\n"), false);
      case CLUSTER -> cluster(ClusterAdmin::status);
      default -> Future.succeededFuture(
          new Page(404, TEXT,
              "not found; there are /healthz, /readyz, /metrics, /config, /cluster, /follow and /placement/{stores,regions,operators,schedulers,config,barriers}\n"));
    };
  }

  private static void send(HttpServerRequest request, Page page) {
    HttpServerResponse response = request.response();
    if (response.closed()) return;
    response.setStatusCode(page.status()).putHeader("content-type", page.type());
    if (page.status() == 401) response.putHeader("www-authenticate", "Basic realm=\"VertiKV\", charset=\"UTF-8\"");
    if (page.status() == 405) response.putHeader("allow", "GET, HEAD");
    response.end(page.body());
  }

  private static Page failed(HttpServerRequest request, Throwable failure) {
    log.error("admin request {} failed", request.path(), failure);
    return new Page(500, TEXT, "failed; see the log\n");
  }

  private Page ready() {
    Map<String, Readiness.Check> checks = readiness.now();
    boolean ready = checks.values().stream().allMatch(Readiness.Check::passes);
    StringBuilder body = new StringBuilder(ready ? "ready\n" : "not ready\n");
    checks.forEach(
        (name, check) -> body.append(check.passes() ? "[+] " : "[-] ").append(name).append(": ").append(check.detail())
            .append('\n'));
    return new Page(ready ? 200 : 503, TEXT, body.toString());
  }

  private JsonObject settings() {
    JsonObject all = new JsonObject();
    for (SettingValue<?> value : config.values())
      all.put(value.setting().path(), new JsonObject().put("value", value.shown()).put("origin", value.reason()));
    return all;
  }
}
