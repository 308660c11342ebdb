package io.vertikv.resp.admin;

import static io.vertikv.resp.admin.Directive.fixed;
import static io.vertikv.resp.admin.Directive.number;
import static io.vertikv.resp.admin.Directive.only;
import static io.vertikv.resp.admin.Directive.parsed;
import static io.vertikv.resp.admin.Directive.text;

import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.rdb.RdbDialect;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.type.EventKind;
import io.vertikv.resp.type.Packed;
import io.vertikv.resp.type.set.IntSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every directive that CONFIG knows, with Redis' names. What Redis has and this server has not is not here. */
final class Directives {
  private static final long SLOW_LOG_MAX = 1_000_000;
  private static final long DENIALS_MAX = 10_000;
  private static final String NO_SNAPSHOTS = "Invalid save parameters: there are no automatic saves, every write is in the log";
  private static final String LOG_IS_ON = "the log is always on; see the setting sync";
  private static final String NO_SUCH_EVENTS = "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
  /** Holds on all nodes. */
  static final String EVENTS = "notify-keyspace-events";
  /** Holds on all nodes where the default user is defined. */
  static final String PASSWORD = "requirepass";
  private static final String NO_LIMIT = "maxmemory must be 0: data is stored on disk, and caches have their own limits";
  private static final String NO_EVICTION = "argument(s) must be one of the following: noeviction";
  private static final Map<String, String> FSYNC = Map.of("always", "always", "interval", "everysec", "never", "no");

  private Directives() {}

  /** In alphabetical order. */
  static List<Directive> all(ServerFacts facts) {
    return Stream.of(settled(facts), layout(), network(), watching(facts)).flatMap(List::stream)
        .sorted(java.util.Comparator.comparing(Directive::name)).collect(Collectors.toUnmodifiableList());
  }

  private static List<Directive> settled(ServerFacts facts) {
    return List.of(
        only("appendonly", "yes", LOG_IS_ON),
        fixed("appendfsync", frontEnd -> FSYNC.get(facts.storage().sync())),
        fixed("cluster-enabled", of(config -> facts.clustered() || config.clusterMode() ? "yes" : "no")),
        fixed("daemonize", "no"),
        fixed("databases", frontEnd -> Integer.toString(frontEnd.databases().count())),
        fixed("dir", frontEnd -> facts.storage().folder()),
        fixed("io-threads", frontEnd -> Integer.toString(Math.max(1, frontEnd.loops()))),
        fixed("lazyfree-lazy-eviction", "yes"), fixed("lazyfree-lazy-expire", "yes"),
        fixed("lazyfree-lazy-server-del", "yes"), fixed("lazyfree-lazy-user-del", "yes"),
        fixed("lazyfree-lazy-user-flush", "yes"),
        only("maxmemory", "0", "0+([kmg]?b|[kmg])?", NO_LIMIT),
        only("maxmemory-policy", "noeviction", NO_EVICTION),
        only("save", "", NO_SNAPSHOTS),
        fixed("supervised", "no"));
  }

  /** Where a collection gets a key for each element, see {@link Packed}. */
  private static List<Directive> layout() {
    String entries = Integer.toString(Packed.ELEMENTS_MAX);
    String value = Integer.toString(Packed.ELEMENT_BYTES_MAX);
    return List.of(
        fixed("hash-max-listpack-entries", entries), fixed("hash-max-listpack-value", value),
        fixed("hash-max-ziplist-entries", entries), fixed("hash-max-ziplist-value", value),
        fixed("hll-sparse-max-bytes", "3000"), fixed("stream-node-max-bytes", "4096"),
        fixed("stream-node-max-entries", "100"),
        // Redis: -1 is 4 KiB a node.
        fixed("list-max-listpack-size", "-1"), fixed("list-max-ziplist-size", "-1"), fixed("list-compress-depth", "0"),
        fixed("set-max-intset-entries", Integer.toString(IntSet.ELEMENTS_MAX)),
        fixed("set-max-listpack-entries", entries), fixed("set-max-listpack-value", value),
        fixed("zset-max-listpack-entries", entries), fixed("zset-max-listpack-value", value),
        fixed("zset-max-ziplist-entries", entries), fixed("zset-max-ziplist-value", value));
  }

  private static List<Directive> network() {
    return List.of(
        fixed("bind", of(RespConfig::host)),
        OutputLimit.directive(),
        fixed("client-query-buffer-limit", of(config -> config.limits().requestBytesMax())),
        number("maxclients", 1, Integer.MAX_VALUE, frontEnd -> (long) frontEnd.config().limits().connectionsMax(),
            (frontEnd, most) -> configure(frontEnd,
                config -> config.withLimits(config.limits().withConnectionsMax(most.intValue())))),
        text("masterauth", frontEnd -> frontEnd.replication().login().password(),
            (frontEnd, password) -> frontEnd.replication()
                .login(new RedisReplication.MasterLogin(frontEnd.replication().login().user(), password))),
        text("masteruser", frontEnd -> frontEnd.replication().login().user(), (frontEnd, user) -> frontEnd.replication()
            .login(new RedisReplication.MasterLogin(user, frontEnd.replication().login().password()))),
        fixed("port", of(config -> config.port())),
        fixed("proto-max-bulk-len", of(config -> config.limits().bulkBytesMax())),
        parsed("protected-mode", frontEnd -> frontEnd.access().isProtected() ? "yes" : "no", (frontEnd, text) -> {
          if (!text.equalsIgnoreCase("yes") && !text.equalsIgnoreCase("no"))
            throw new Directive.Refused("argument must be 'yes' or 'no'");
          return changed -> changed.access().protect(text.equalsIgnoreCase("yes"));
        }),
        parsed("rdb-dialect", frontEnd -> frontEnd.replication().dialect().label(), (frontEnd, text) -> {
          for (RdbDialect dialect : RdbDialect.values())
            if (dialect.label().equalsIgnoreCase(text)) return changed -> changed.replication().dialect(dialect);
          throw new Directive.Refused("argument(s) must be one of the following: auto, redis72, redis74, valkey9");
        }),
        text(PASSWORD, of(RespConfig::password),
            (frontEnd, password) -> configure(frontEnd, config -> config.withPassword(password))),
        fixed("tcp-backlog", of(config -> config.backlog())),
        number("tcp-keepalive", 0, Integer.MAX_VALUE, frontEnd -> (long) frontEnd.config().keepAliveSeconds(),
            (frontEnd, seconds) -> configure(frontEnd, config -> config.withKeepAliveSeconds(seconds.intValue()))),
        number("timeout", 0, Integer.MAX_VALUE, frontEnd -> (long) frontEnd.config().idleSeconds(),
            (frontEnd, seconds) -> configure(frontEnd, config -> config.withIdleSeconds(seconds.intValue()))),
        number("tracking-table-max-keys", 0, Long.MAX_VALUE, frontEnd -> frontEnd.tracking().figures().keysMax(),
            (frontEnd, keys) -> frontEnd.tracking().figures().keysMax(keys)));
  }

  private static List<Directive> watching(ServerFacts facts) {
    return List.of(
        fixed("acl-pubsub-default", "resetchannels"),
        number("acllog-max-len", 0, DENIALS_MAX, frontEnd -> (long) frontEnd.access().denials().entriesMax(),
            (frontEnd, entries) -> frontEnd.access().denials().keep(entries.intValue())),
        busyReplies("busy-reply-threshold"), busyReplies("lua-time-limit"),
        number("latency-monitor-threshold", 0, Long.MAX_VALUE, frontEnd -> frontEnd.latencyEvents().thresholdMillis(),
            (frontEnd, millis) -> frontEnd.latencyEvents().keepFrom(millis)),
        fixed("latency-tracking", "yes"),
        fixed("latency-tracking-info-percentiles", "50 99 99.9"),
        LogLevelDirective.of(facts),
        parsed(EVENTS, frontEnd -> EventKind.letters(frontEnd.events().kinds()),
            (frontEnd, letters) -> {
              int kinds = EventKind.parse(letters);
              if (kinds < 0) throw new Directive.Refused(NO_SUCH_EVENTS);
              return changed -> changed.events().tellOf(kinds);
            }),
        number("slowlog-log-slower-than", -1, Long.MAX_VALUE, frontEnd -> frontEnd.config().slowMicros(),
            (frontEnd, micros) -> configure(frontEnd, config -> config.withSlowMicros(micros))),
        number("slowlog-max-len", 0, SLOW_LOG_MAX, frontEnd -> (long) frontEnd.slowLog().entriesMax(),
            (frontEnd, entries) -> frontEnd.slowLog().keep(entries.intValue())));
  }

  /** One setting under two names. */
  private static Directive busyReplies(String name) {
    return number(name, 0, Long.MAX_VALUE / 1_000_000, FrontEnd::busyReplyMillis, FrontEnd::busyReplyAfter);
  }

  private static Function<FrontEnd, String> of(Function<RespConfig, Object> value) {
    return frontEnd -> String.valueOf(value.apply(frontEnd.config()));
  }

  private static void configure(FrontEnd frontEnd, UnaryOperator<RespConfig> change) { frontEnd.configure(change); }
}
