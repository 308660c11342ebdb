package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.server.config.setting.TextFormats;
import java.util.List;
import java.util.OptionalInt;

/** How Redis clients are served. */
public record ServerConfig(String requirepass, int databases, int eventLoops, TransportChoice transport, int backlog,
    long idleMillis, long drainMillis, String advertise, ClusterMode clusterMode, boolean eventBus,
    long keepAliveMillis, String keyspaceEvents, long busyReplyMillis, OptionalInt clusterClientOffset) {
  static final Setting<String> REQUIREPASS = Setting.of("server.requirepass", TextFormats.PASSWORD, "",
      "Password that clients must give with AUTH or HELLO. Empty: none.",
      "As a flag it shows in the list of processes; the environment and the file do not.").asSecret().withShortFlag();
  static final Setting<Integer> DATABASES = Setting.of("server.databases", SettingType.integer(1, 16384), "16",
      "Number of databases for SELECT.");
  static final Setting<Integer> EVENT_LOOPS = Setting.of("server.event-loops",
      SettingType.autoInteger(1, 256, machine -> Math.max(1, machine.processors() / 2)), "auto",
      "Threads that serve sockets and regions. auto: one for two processors; the log, the engine and clients",
      "on the same machine need the others.");
  static final Setting<TransportChoice> TRANSPORT = Setting.of("server.transport",
      SettingType.choice(TransportChoice.class),
      "auto",
      "How sockets are served. auto: epoll where it can be loaded, otherwise nio.");
  static final Setting<Integer> BACKLOG = Setting.of("server.backlog", SettingType.integer(1, 65535), "1024",
      "Connections that may wait to be accepted (the kernel caps this at net.core.somaxconn).");
  static final Setting<Long> TIMEOUT = Setting.of("server.timeout", SettingType.time(0, 31_536_000_000L), "0",
      "A client idle for this long is disconnected. 0: never.");
  static final Setting<Long> KEEP_ALIVE = Setting.of("server.tcp-keepalive", SettingType.time(0, 32_767_000), "5m",
      "A client that says nothing for this long is asked by the kernel whether it is still there, three times within as",
      "long again; then it is disconnected. In whole seconds. 0: never.");
  static final Setting<Long> DRAIN = Setting.of("server.drain", SettingType.time(0, 600_000), "10s",
      "How long a stopping node may take to answer what it has accepted.");
  static final Setting<String> ADVERTISE = Setting.of("server.advertise", TextFormats.HOST_AND_PORT_OR_NOTHING, "",
      "host:port at which cluster-aware clients reach this node: what stands for port in CLUSTER SLOTS and the like, or for",
      "tls.port when tls.plain-port = false. Empty: the host at which other nodes reach it, with the port itself.");
  static final Setting<String> CLUSTER_CLIENT_OFFSET = Setting.of("server.cluster-client-offset",
      TextFormats.AUTO_OR_PORT_OFFSET, "auto",
      "Cluster-aware clients are sent to ports this far above port, tls.port and the port of server.advertise. There they see each",
      "key and notification once, and not once for each master (docs/programs.md). The same on all nodes. 0: no such ports.",
      "auto: 5000 in a cluster that was founded with them or has them; 0 in an older one, and with server.advertise.");
  static final Setting<ClusterMode> CLUSTER_MODE = Setting.of("server.cluster-mode",
      SettingType.choice(ClusterMode.class),
      "auto",
      "What tools are told that ask INFO, HELLO or CONFIG GET for a Redis cluster. auto: a node of a cluster says",
      "cluster_enabled:1, as some cluster clients want, and redis_mode:standalone. true: every node says cluster both times.",
      "false: none does. CLUSTER answers always, any node takes any key, SELECT is allowed. Only where cluster_enabled is 1 may",
      "FUNCTION LOAD and DELETE be said at each node, as clients of a Redis cluster do it.");
  static final Setting<Boolean> EVENT_BUS = Setting.of("server.event-bus", SettingType.yesNo(), "false",
      "Whether programs on the event bus of the cluster are served (docs/event-bus.md). Keys and values then go over",
      "discovery.bus-port, which is not encrypted: whoever reaches it and discovery.port is a client, if he has the password.");
  static final Setting<String> KEYSPACE_EVENTS = Setting.of("server.notify-keyspace-events", TextFormats.EVENT_LETTERS,
      "",
      "What is published of keys when commands change them or they expire: Redis' setting of the same name. KEA: everything",
      "but misses and new keys. Empty: nothing. The same on each node of a cluster; CONFIG SET at one of them changes it on all.");
  static final Setting<Long> BUSY_REPLY = Setting.of("server.busy-reply-threshold", SettingType.time(0, 60_000), "5s",
      "When a script has run on this node for so long, clients wait no more for the data that it keeps to itself, but are told",
      "BUSY: Redis' setting of the same name. 0: they wait until it ends. The same on each node of a cluster.");
  static final List<Setting<?>> SETTINGS = List.of(REQUIREPASS, DATABASES, EVENT_LOOPS, TRANSPORT, BACKLOG,
      TIMEOUT, KEEP_ALIVE, DRAIN, ADVERTISE, CLUSTER_CLIENT_OFFSET, CLUSTER_MODE, EVENT_BUS, KEYSPACE_EVENTS,
      BUSY_REPLY);

  public ServerConfig {
    if (!advertise.isEmpty()) ClusterConfig.checkPort("server.advertise", advertise);
  }

  static ServerConfig from(SettingValues values) {
    return new ServerConfig(values.get(REQUIREPASS), values.get(DATABASES), values.get(EVENT_LOOPS),
        values.get(TRANSPORT),
        values.get(BACKLOG), values.get(TIMEOUT), values.get(DRAIN), values.get(ADVERTISE),
        values.get(CLUSTER_MODE), values.get(EVENT_BUS), values.get(KEEP_ALIVE), values.get(KEYSPACE_EVENTS),
        values.get(BUSY_REPLY), offset(values.get(CLUSTER_CLIENT_OFFSET)));
  }

  /** Empty: auto. */
  private static OptionalInt offset(String text) {
    return text.equals("auto") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
  }

  /** Never the password: configurations end up in logs. */
  @Override
  public String toString() {
    return "ServerConfig[databases=" + databases + ", eventLoops=" + eventLoops + ", transport=" + transport + "]";
  }
}
