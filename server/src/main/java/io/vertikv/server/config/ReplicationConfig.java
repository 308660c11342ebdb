package io.vertikv.server.config;

import io.vertikv.resp.rdb.RdbDialect;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.server.config.setting.TextFormats;
import java.util.List;

/** A node as a replica of a Redis, and as a writer of its files. Empty texts: there is no such thing. */
public record ReplicationConfig(String masteruser, String masterauth, boolean tls, String tlsCa, String tlsCert,
    String tlsKey, String rdbFile, RdbDialect rdbDialect) {
  static final Setting<String> MASTERUSER = Setting.of("replication.masteruser", TextFormats.PASSWORD, "",
      "The user as whom REPLICAOF logs in at a Redis. Empty: its default user.");
  static final Setting<String> MASTERAUTH = Setting
      .of("replication.masterauth", TextFormats.PASSWORD, "", "His password.").asSecret();
  static final Setting<Boolean> TLS = Setting.of("replication.tls", SettingType.yesNo(), "false",
      "REPLICAOF connects over TLS.");
  static final Setting<String> TLS_CA = Setting.of("replication.tls-ca", TextFormats.FILE_OR_NOTHING, "",
      "The authorities that vouch for the Redis, as PEM. Empty: those that Java trusts.");
  static final Setting<String> TLS_CERT = Setting.of("replication.tls-cert", TextFormats.FILE_OR_NOTHING, "",
      "A certificate for a Redis that asks for one, as PEM.");
  static final Setting<String> TLS_KEY = Setting.of("replication.tls-key", TextFormats.FILE_OR_NOTHING, "",
      "Its key, as PEM in PKCS #8.");
  static final Setting<String> RDB_FILE = Setting.of("replication.rdb-file", TextFormats.FILE_OR_NOTHING, "",
      "Where SAVE and BGSAVE write all data of the cluster. Empty: they are refused.");
  static final Setting<RdbDialect> RDB_DIALECT = Setting.of("replication.rdb-dialect",
      SettingType.choice(RdbDialect.class), "auto",
      "For which server TTLs of hash fields are written. auto: Redis 7.4, but Redis 7.2 for a replica that announces no version.");

  static final List<Setting<?>> SETTINGS = List.of(MASTERUSER, MASTERAUTH, TLS, TLS_CA, TLS_CERT, TLS_KEY, RDB_FILE,
      RDB_DIALECT);

  public ReplicationConfig {
    if (tlsCert.isEmpty() != tlsKey.isEmpty())
      throw new IllegalArgumentException(
          "replication.tls-cert = " + tlsCert + ": must be set together with replication.tls-key");
  }

  static ReplicationConfig from(SettingValues values) {
    return new ReplicationConfig(values.get(MASTERUSER), values.get(MASTERAUTH), values.get(TLS), values.get(TLS_CA),
        values.get(TLS_CERT),
        values.get(TLS_KEY), values.get(RDB_FILE), values.get(RDB_DIALECT));
  }

  /** Never the password. */
  @Override
  public String toString() { return "ReplicationConfig[tls=" + tls + ", rdbFile=" + rdbFile + "]"; }
}
