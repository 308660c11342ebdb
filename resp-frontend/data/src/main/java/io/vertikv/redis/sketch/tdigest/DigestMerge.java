package io.vertikv.redis.sketch.tdigest;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.sketch.MergeKeys;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;

/** TDIGEST.MERGE. As in Redis, the destination loses its TTL, and an unknown word is refused only if no option is given. */
final class DigestMerge {
  private DigestMerge() {}

  static RespReply run(DigestType type, Tx tx, Args args) {
    StoredSketch destination = type.open(tx, args.key(1));
    long count = args.integer(MergeKeys.COUNT_AT, DigestCommands.error("error parsing numkeys"));
    if (count <= 0) throw DigestCommands.error("numkeys needs to be a positive integer");
    if (count > args.count() - MergeKeys.FIRST_SOURCE) throw Parse.wrongArity(args);
    int optionsAt = MergeKeys.FIRST_SOURCE + (int) count;
    int compressionAt = MergeKeys.find(args, optionsAt, DigestCommands.COMPRESSION);
    if (compressionAt == args.count() - 1) throw Parse.wrongArity(args);
    long compression = compressionAt == 0 ? 0 : DigestCommands.compression(args, compressionAt + 1);
    boolean overrides = MergeKeys.find(args, optionsAt, "OVERRIDE") != 0;
    if (optionsAt < args.count() && compressionAt == 0 && !overrides) throw DigestCommands.WRONG_KEYWORD;

    List<StoredSketch> sources = new ArrayList<>();
    if (destination.exists() && !overrides) {
      sources.add(destination);
      if (compression == 0) compression = state(destination).compression();
    }
    for (int at = MergeKeys.FIRST_SOURCE; at < optionsAt; at++)
      sources.add(type.existing(tx, args.key(at), DigestCommands.ABSENT));
    if (compression == 0)
      compression = sources.stream().mapToInt(each -> state(each).compression()).max().orElseThrow();

    TDigest merged = merge(tx, sources, compression);
    destination.replaceArray(merged.array());
    destination.persist();
    destination.save(merged.state().encode());
    return RespReply.OK;
  }

  private static TDigest merge(Tx tx, List<StoredSketch> sources, long compression) {
    TDigest merged = TDigest.empty(compression);
    long bytes = 0;
    for (StoredSketch source : sources) {
      // Each source is sorted together with the result so far.
      int sorted = merged.state().centroids() + state(source).centroids();
      bytes += (long) sorted * Centroid.BYTES;
      if (bytes > MergeKeys.BYTES_MAX) throw MergeKeys.TOO_LARGE;
      TDigest.spend(tx, sorted);
      merged.addAll(TDigest.load(tx, source));
    }
    return merged;
  }

  private static DigestState state(StoredSketch sketch) { return DigestState.decode(sketch.state()); }
}
