package io.vertikv.tools.server;

import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.session.MemoryAccount;
import io.vertikv.resp.session.ScriptReport;
import io.vertikv.resp.session.StageTimes;
import io.vertikv.resp.session.Statistics;
import io.vertikv.resp.tracking.TrackingFigures;
import java.util.List;

/** Everything that one look at the metrics is written from. @param lostEvents keyspace events that subscribers were too slow for @param replyBytes of long replies that were not taken */
record ServerReadings(Statistics front, StageTimes stages, Channels channels, TrackingFigures tracking,
    StoreReadings store, long lostEvents, long replyBytes, ScriptReport.Figures scripts,
    List<MemoryAccount> accounts) {}
