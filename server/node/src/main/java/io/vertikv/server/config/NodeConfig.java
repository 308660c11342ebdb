package io.vertikv.server.config;

import io.vertikv.server.config.setting.ConfigSection;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.Quantities;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingValues;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The whole configuration of a node, as a tree of records: one for each room of the process. Each refuses nonsense in
 * its constructor; {@link ConfigReader} has checked every single value before.
 */
public record NodeConfig(ListenConfig listen, ClusterConfig cluster, StorageConfig storage, ServerConfig server,
    LimitsConfig limits, MemoryConfig memory, RegionLimitsConfig region, CleaningConfig cleaning,
    DiagnosticsConfig watch,
    TlsConfig tls, StoreConfig store, AclConfig acl, ReplicationConfig replication, TracingConfig tracing,
    ConsoleConfig console, SqlConfig sql, SentinelConfig sentinel, UnixSocketConfig unixSocket,
    EvictionConfig eviction, CheckSettings check, TikvConfig tikv, EngineConfig engine, SnapshotSettings snapshot) {
  /** Every setting there is, in the order of the reference file. */
  static final List<ConfigSection> ROOMS = List.of(
      new ConfigSection("", "The most common settings.", topLevel()),
      new ConfigSection("discovery", "How the nodes of a cluster find each other.", DiscoveryConfig.SETTINGS),
      new ConfigSection("server", "How Redis clients are served.", ServerConfig.SETTINGS),
      new ConfigSection("sentinel", "Optional ports for clients of Redis Sentinel.", SentinelConfig.SETTINGS),
      new ConfigSection("acl", "Users and permissions.", AclConfig.SETTINGS),
      new ConfigSection("console", "The web console.", ConsoleConfig.SETTINGS),
      new ConfigSection("sql", "Limits of SQL, which sql-port turns on.", SqlConfig.SETTINGS),
      new ConfigSection("tikv", "Optional ports for clients of TiKV.", TikvConfig.SETTINGS),
      new ConfigSection("replication", "Replication from Redis, and RDB files.", ReplicationConfig.SETTINGS),
      new ConfigSection("tls", "Encryption. It is off until a certificate is set.", TlsConfig.SETTINGS),
      new ConfigSection("limits", "Limits for clients. They are checked before memory is allocated.",
          LimitsConfig.SETTINGS),
      new ConfigSection("memory", "Memory budgets. The launcher sets the heap size: see the top of this file.",
          MemoryConfig.SETTINGS),
      new ConfigSection("store", "This node's store in its cluster.", StoreConfig.SETTINGS),
      new ConfigSection("disk", "Limits on disk space.", StorageConfig.DISK),
      new ConfigSection("log", "The Raft log, which is also the write-ahead log.", StorageConfig.LOG),
      new ConfigSection("engine", "RocksDB. The defaults follow the machine and the data.", EngineConfig.SETTINGS),
      new ConfigSection("snapshot", "Copies of regions for new replicas, and for those that the log cannot catch up.",
          SnapshotSettings.SETTINGS),
      new ConfigSection("region", "Backpressure and timeouts of regions.", RegionLimitsConfig.SETTINGS),
      new ConfigSection("check", "The consistency check of replicas.", CheckSettings.SETTINGS),
      new ConfigSection("gc", "Old versions.", CleaningConfig.GC),
      new ConfigSection("expiry", "Keys with a time to live.", CleaningConfig.EXPIRY),
      new ConfigSection("eviction", "A cache that bounds itself. All nodes need the same limit and policy.",
          EvictionConfig.SETTINGS),
      new ConfigSection("slowlog", "Slow commands.", DiagnosticsConfig.SLOWLOG),
      new ConfigSection("latency", "Latency events.", DiagnosticsConfig.LATENCY),
      new ConfigSection("tracing", "OpenTelemetry traces of commands.", TracingConfig.SETTINGS),
      new ConfigSection("logging", "The log that is written to standard output.", DiagnosticsConfig.LOGGING));

  /** All settings, in the order of the reference file. */
  public static List<Setting<?>> settings() {
    return ROOMS.stream().<Setting<?>>flatMap(room -> room.settings().stream()).toList();
  }

  /** The configuration when nothing is set. */
  public static NodeConfig defaults(Machine machine) {
    return ConfigReader.read(ConfigSources.NONE, machine).node();
  }

  public NodeConfig {
    if (storage.freeBytesMin() < 2 * memory.memtableBytes())
      throw new IllegalArgumentException(
          "disk.free-min = %s: must be at least twice memory.memtables, which is %s, so that they can be flushed"
              .formatted(Quantities.size(storage.freeBytesMin()), Quantities.size(memory.memtableBytes())));
    if (tls.port() != 0
        && List.of(tls.plainPort() ? listen.port() : 0, listen.adminPort(), listen.nodePort()).contains(tls.port()))
      throw new IllegalArgumentException(
          "tls.port = " + tls.port() + ": must differ from port, admin-port and node-port");
    if (sql.isOn() && List.of(listen.port(), listen.adminPort(), listen.nodePort(), tls.port()).contains(sql.port()))
      throw new IllegalArgumentException(
          "sql-port = " + sql.port() + ": must differ from port, admin-port, node-port and tls.port");
    if (cluster.clustered()) checkReachable(listen, cluster);
    if (sentinel.ports().tls() && tls.port() == 0)
      throw new IllegalArgumentException("sentinel.tls = true: needs tls.port");
    Set<Integer> taken = new HashSet<>(
        List.of(tls.plainPort() ? listen.port() : 0, listen.adminPort(), listen.nodePort(), tls.port(), sql.port()));
    if (cluster.clustered()) taken.addAll(List.of(discoveryPort(listen, cluster), busPort(listen, cluster)));
    for (int port : sentinel.openPorts())
      if (!taken.add(port))
        throw new IllegalArgumentException(
            "sentinel.port, sentinel.replica-port: " + port + " is another port of this node");
    for (int port : tikv.openPorts())
      if (!taken.add(port))
        throw new IllegalArgumentException("tikv.port, tikv.raw-port: " + port + " is another port of this node");
  }

  /** What a single node may leave open, the others of a cluster must know. */
  private static void checkReachable(ListenConfig listen, ClusterConfig cluster) {
    if (listen.nodePort() == 0)
      throw new IllegalArgumentException(
          "node-port = 0: must be from 1 to 65535 in a cluster, because other nodes connect to it");
    Optional<String> remote = cluster.join().stream()
        .filter(address -> !ListenConfig
            .loopback(address.substring(0, address.lastIndexOf(':')).replaceAll("[\\[\\]]", "")))
        .findFirst();
    if (listen.onlyThisMachine() && cluster.advertise().isEmpty() && remote.isPresent())
      throw new IllegalArgumentException("bind = " + listen.bind() + ": " + remote.get()
          + " cannot reach this node there; set bind to an address of this machine, or to 0.0.0.0");
    checkPort("discovery.port", discoveryPort(listen, cluster));
    checkPort("discovery.bus-port", busPort(listen, cluster));
    List<Integer> ports = List.of(listen.port(), listen.adminPort(), listen.nodePort());
    if (ports.contains(discoveryPort(listen, cluster)) || ports.contains(busPort(listen, cluster))
        || discoveryPort(listen, cluster) == busPort(listen, cluster))
      throw new IllegalArgumentException(
          "discovery.port = %s, discovery.bus-port = %s: must differ from each other and from port, admin-port and node-port"
              .formatted(discoveryPort(listen, cluster), busPort(listen, cluster)));
  }

  private static void checkPort(String setting, int port) {
    if (port > 65535)
      throw new IllegalArgumentException(
          setting + " = 0: would follow node-port to " + port + "; must be set, from 1 to 65535");
  }

  /** Where nodes find each other. */
  public int discoveryPort() { return discoveryPort(listen, cluster); }

  /** Where nodes tell each other what they have found. */
  public int busPort() { return busPort(listen, cluster); }

  private static int discoveryPort(ListenConfig listen, ClusterConfig cluster) {
    int port = cluster.discovery().port();
    return port == 0 ? listen.nodePort() + DiscoveryConfig.PORT_OFFSET : port;
  }

  private static int busPort(ListenConfig listen, ClusterConfig cluster) {
    int port = cluster.discovery().busPort();
    return port == 0 ? listen.nodePort() + DiscoveryConfig.BUS_PORT_OFFSET : port;
  }

  static NodeConfig from(SettingValues values) {
    return new NodeConfig(ListenConfig.from(values), ClusterConfig.from(values), StorageConfig.from(values),
        ServerConfig.from(values), LimitsConfig.from(values), MemoryConfig.from(values),
        RegionLimitsConfig.from(values),
        CleaningConfig.from(values), DiagnosticsConfig.from(values), TlsConfig.from(values), StoreConfig.from(values),
        AclConfig.from(values), ReplicationConfig.from(values), TracingConfig.from(values), ConsoleConfig.from(values),
        SqlConfig.from(values), SentinelConfig.from(values), UnixSocketConfig.from(values),
        EvictionConfig.from(values), CheckSettings.from(values), TikvConfig.from(values), EngineConfig.from(values),
        SnapshotSettings.from(values));
  }

  private static List<Setting<?>> topLevel() {
    return Stream
        .of(ListenConfig.SETTINGS, UnixSocketConfig.SETTINGS, SqlConfig.TOP, StorageConfig.TOP, ClusterConfig.SETTINGS)
        .<Setting<?>>flatMap(List::stream)
        .toList();
  }
}
