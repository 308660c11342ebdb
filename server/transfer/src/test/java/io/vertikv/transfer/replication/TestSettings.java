package io.vertikv.transfer.replication;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.transfer.copy.ExtraData;
import java.util.Set;

/** The settings of a {@link ReplicationService} under test. */
record TestSettings(String masteruser, String masterauth, boolean tls, String tlsCa, String tlsCert, String tlsKey,
    String rdbFile, RdbDialect rdbDialect, Set<ExtraData> leaveOut) implements ReplicationService.Settings {}
