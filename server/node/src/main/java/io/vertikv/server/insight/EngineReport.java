package io.vertikv.server.insight;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * How a node's engine copes with its data: the part "engine" of a pulse, which the page of stores shows as it is. A node of an older
 * release sends none, and ignores it. The names in the JSON must not be changed.
 *
 * @param debtBytes what compactions still have to rewrite
 * @param slowedShare of the last minute, in which the average writer had to pause
 * @param hits of the block cache, per second in the last minute; likewise the misses
 * @param indexMisses the part of the misses that is for indexes and filters
 * @param filesMax how many of the files the engine may keep open
 * @param waitingReads keys that waited for their read from the disk, on average in the last minute
 */
record EngineReport(long debtBytes, double slowedShare, long hits, long misses, long indexMisses, long blobBytes,
    long garbageBytes, long files, long filesMax, long waitingReads) {
  static final String FIELD = "engine";

  static Optional<EngineReport> of(NodePulse pulse) {
    return Optional.ofNullable(pulse.json().getJsonObject(FIELD))
        .map(json -> new EngineReport(json.getLong("debtBytes", 0L), json.getDouble("slowedShare", 0.0),
            json.getLong("hits", 0L), json.getLong("misses", 0L), json.getLong("indexMisses", 0L),
            json.getLong("blobBytes", 0L), json.getLong("garbageBytes", 0L), json.getLong("files", 0L),
            json.getLong("filesMax", Long.MAX_VALUE), json.getLong("waitingReads", 0L)));
  }

  JsonObject json() {
    return JsonObject.of("debtBytes", debtBytes, "slowedShare", Rates.shown(slowedShare), "hits", hits, "misses",
        misses,
        "indexMisses", indexMisses, "blobBytes", blobBytes, "garbageBytes", garbageBytes, "files", files, "filesMax",
        filesMax).put("waitingReads", waitingReads);
  }
}
