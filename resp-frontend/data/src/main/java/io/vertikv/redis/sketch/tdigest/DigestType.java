package io.vertikv.redis.sketch.tdigest;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.redis.sketch.SketchType;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * T-digests. Redis' form has no place for unmerged centroids, so a digest is compressed for it:
 *
 * <pre>
 * compression | min | max | capacity | merged | unmerged | compressions | merged weight | unmerged weight | mean* | weight*
 * </pre>
 */
public final class DigestType extends SketchType {
  private static final ValueType TAG = ValueType.of(14);

  @Override
  public ValueType tag() { return TAG; }

  @Override
  public String name() { return "TDIS-TYPE"; }

  @Override
  public List<CommandSpec> commands() { return new DigestCommands(this).table(); }

  @Override
  protected SketchImage readRdb(ModuleInput in) {
    DigestState empty = DigestState.empty((long) in.float64());
    double min = in.float64();
    double max = in.float64();
    SketchImage.require(in.signed() == empty.capacity());
    long merged = in.signed();
    long unmerged = in.signed();
    long compressions = in.signed();
    // The two sums of weights follow from the centroids.
    in.float64();
    in.float64();
    SketchImage.require(merged >= 0 && merged <= empty.capacity() && (unmerged == 0 || (unmerged == 1 && merged == 0)));
    List<Centroid> centroids = readCentroids(in, (int) merged);
    // Redis does not merge a first observation, and saves it only as the minimum.
    if (unmerged == 1) centroids = List.of(new Centroid(min, 1));
    ByteWriter array = new ByteWriter();
    for (Centroid each : centroids) each.writeTo(array);
    long weight = totalWeight(centroids);
    DigestState state = new DigestState(empty.compression(), min, max, centroids.size(), 0, weight, compressions);
    return new SketchImage(state.encode(), array.finish());
  }

  /** Redis has a centroid without weight where it has loaded a digest of one observation. */
  private static List<Centroid> readCentroids(ModuleInput in, int count) {
    double[] means = DoubleStream.generate(in::float64).limit(count).toArray();
    List<Centroid> centroids = new ArrayList<>();
    for (double mean : means) {
      double weight = in.float64();
      SketchImage.require(weight == Math.rint(weight));
      if (weight != 0) centroids.add(new Centroid(mean, (long) weight));
    }
    return centroids;
  }

  private static long totalWeight(List<Centroid> centroids) {
    long total = 0;
    for (Centroid each : centroids) {
      SketchImage.require(each.weight() > 0 && each.weight() <= Long.MAX_VALUE - total);
      total += each.weight();
    }
    return total;
  }

  @Override
  protected void writeRdb(SketchImage image, ModuleOutput out) {
    TDigest digest = TDigest.of(image);
    digest.compress();
    DigestState state = digest.state();
    DoubleStream.of(state.compression(), state.min(), state.max()).forEachOrdered(out::float64);
    LongStream.of(state.capacity(), state.merged(), 0, state.compressions()).forEachOrdered(out::unsigned);
    out.float64((double) state.weight());
    out.float64(0);
    for (Centroid each : digest.centroids()) out.float64(each.mean());
    for (Centroid each : digest.centroids()) out.float64((double) each.weight());
  }

  @Override
  protected void check(SketchImage image) {
    DigestState state = DigestState.decode(image.state());
    long count = (long) state.merged() + state.unmerged();
    SketchImage.require(state.merged() >= 0 && state.unmerged() >= 0 && count <= state.capacity());
    SketchImage.require(image.array().length == count * Centroid.BYTES && image.texts().isEmpty());
    SketchImage.require(Double.isFinite(state.min()) && Double.isFinite(state.max()) && state.compressions() >= 0);
    List<Centroid> centroids = TDigest.of(image).centroids();
    SketchImage.require(totalWeight(centroids) == state.weight() && (count == 0 || state.min() <= state.max()));
    SketchImage.require(centroids.stream().allMatch(each -> Double.isFinite(each.mean())));
    SketchImage.require(centroids.stream().skip(state.merged()).allMatch(Centroid::isSingle));
  }

  /** A read counts as a compression in Redis. */
  @Override
  protected SketchImage comparable(SketchImage image) {
    DigestState state = DigestState.decode(image.state());
    return image.withState(state.settled(state.centroids(), state.weight(), 0).encode());
  }

  /** The unmerged observations follow as a command, so that the copy compresses at the same moments. */
  @Override
  protected void describeCopy(KeyChange change, SketchImage image) {
    DigestState state = DigestState.decode(image.state());
    int mergedBytes = state.merged() * Centroid.BYTES;
    DigestState merged = state.settled(state.merged(), state.weight() - state.unmerged(), state.compressions());
    super.describeCopy(change, new SketchImage(merged.encode(), Arrays.copyOf(image.array(), mergedBytes)));
    KeyChange.Pieces additions = change.inPieces(DigestCommands.ADD);
    ByteReader unmerged = new ByteReader(image.array(), mergedBytes, image.array().length - mergedBytes);
    while (unmerged.remaining() > 0) additions.add(Numbers.text(Centroid.readFrom(unmerged).mean()));
    additions.flush();
  }
}
