package io.vertikv.server.metrics;

import io.vertikv.resp.evict.Eviction;
import io.vertikv.resp.limit.UserBudget;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.replication.RedisReplication.MasterLink;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.ScriptReport;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.tracking.TrackingFigures;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.standby.StandbyStatus;
import java.util.List;
import java.util.Map;

/**
 * Everything that one look at the metrics is written from.
 *
 * @param lostEvents keyspace events that subscribers were too slow for
 * @param replyBytes of long replies that were not taken
 */
public record ServerReadings(Statistics front, StageTimes stages, Channels channels, TrackingFigures tracking,
    StoreReadings store, long lostEvents, long replyBytes, ScriptReport.Figures scripts,
    List<MemoryAccount> accounts, Eviction eviction, List<MasterLink> masters, StandbyStatus standby,
    LeaseReadings leases,
    long leasesDropped, TikvReadings tikv, Map<String, UserBudget> users, JobsStatus jobs) {}
