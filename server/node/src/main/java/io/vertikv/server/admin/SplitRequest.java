package io.vertikv.server.admin;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.ordered.OrderedKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which regions have to be split so that some begin where somebody wants them to: {@code slot=N}, {@code key=K}, {@code raw=K}, {@code tikv=K}, {@code even=N}
 * pieces by slots; or {@code id=R} with {@code pieces=N}, where its leader sees fit. A region that begins there already is left
 * alone, so that asking twice does no harm.
 *
 * @param regions by id, what is wanted of each; empty: all that is known is as it shall be
 * @param known   false: of some places no leader has reported the region; ask again
 */
record SplitRequest(Map<Long, OperatorGoal.SplitRegion> regions, boolean known) {
  private static final int EVEN_MAX = KeyHash.SLOTS;

  /**
   * @param cuts the question's {@link #allowedCuts}
   * @throws IllegalArgumentException when it is not understood
   */
  static SplitRequest of(PlacementQuestion question, List<Bytes> cuts, PlacementQueries overview) {
    if (question.parameter("id").isPresent()) {
      int pieces = question.parameter("pieces").isPresent()
          ? question.number("pieces", 2, OperatorGoal.SplitRegion.PIECES_MAX)
          : 2;
      OperatorGoal.SplitRegion wish = new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(), pieces);
      return new SplitRequest(Map.of(question.number("id"), wish), true);
    }
    return at(cuts, overview);
  }

  /** As {@link #cuts}, for a split. @throws IllegalArgumentException if the first region would have no place for a key */
  static List<Bytes> allowedCuts(PlacementQuestion question) {
    List<Bytes> cuts = cuts(question);
    if (!cuts.stream().allMatch(cut -> KeySpaces.UNITS.mayBeginRegion(cut.array())))
      throw new IllegalArgumentException("no key can lie before this one, so no region can begin there");
    return cuts;
  }

  /** The stored keys at which regions are to begin; none for {@code id=R}. */
  static List<Bytes> cuts(PlacementQuestion question) {
    if (question.parameter("id").isPresent()) return List.of();
    if (question.parameter("rows").isPresent())
      return Stream.of(question.parameter("rows").get().split(",")).map(SplitRequest::row).sorted().distinct().toList();
    if (question.parameter("raw").isPresent())
      return List.of(Bytes.of(OrderedKeys.RAW.place(question.parameter("raw").get().getBytes(StandardCharsets.UTF_8))));
    if (question.parameter("tikv").isPresent())
      return List.of(Bytes.of(TxnRows.KEYS.place(question.parameter("tikv").get().getBytes(StandardCharsets.UTF_8))));
    if (question.parameter("key").isPresent()) {
      byte[] key = question.parameter("key").get().getBytes(StandardCharsets.UTF_8);
      return List.of(Bytes.of(RedisKeys.header(0, key)));
    }
    if (question.parameter("even").isEmpty()) return List.of(slot(question.number("slot", 1, KeyHash.SLOTS - 1)));
    int pieces = question.number("even", 2, EVEN_MAX);
    List<Bytes> cuts = new ArrayList<>();
    for (int i = 1; i < pieces; i++) cuts.add(slot((int) ((long) KeyHash.SLOTS * i / pieces)));
    return cuts;
  }

  /** For TiKV's clients, whose keys may be any bytes: the place of a key, in hexadecimal digits. */
  private static Bytes row(String hex) {
    byte[] row = HexFormat.of().parseHex(hex);
    try {
      for (TikvApi api : TikvApi.values())
        if (api.rows().contains(row) && Arrays.equals(row, api.keys().place(api.keys().keyAt(row))))
          return Bytes.of(row);
    } catch (MalformedBytes damaged) {
      throw new IllegalArgumentException("rows=" + hex + ": " + damaged.getMessage(), damaged);
    }
    throw new IllegalArgumentException("rows=" + hex + ": no key begins there");
  }

  private static Bytes slot(int slot) { return Bytes.of(RedisKeys.slot(0, slot).start()); }

  private static SplitRequest at(List<Bytes> cuts, PlacementQueries overview) {
    Map<Long, List<Bytes>> byRegion = new LinkedHashMap<>();
    boolean known = true;
    for (Bytes cut : cuts) {
      RegionEntry region = overview.regionAt(cut).orElse(null);
      known &= region != null;
      if (region == null || region.region().start().equals(cut)) continue;
      byRegion.computeIfAbsent(region.id(), id -> new ArrayList<>()).add(cut);
    }
    Map<Long, OperatorGoal.SplitRegion> wishes = new LinkedHashMap<>();
    byRegion.forEach((region, its) -> wishes.put(region, OperatorGoal.SplitRegion.at(SplitBy.HAND, atOnce(its))));
    return new SplitRequest(wishes, known);
  }

  /** Of many cuts in one region as many as one split may have, spread over them: what is left then is left to many regions. */
  private static List<Bytes> atOnce(List<Bytes> cuts) {
    int pieces = OperatorGoal.SplitRegion.PIECES_MAX;
    if (cuts.size() < pieces) return cuts;
    List<Bytes> some = new ArrayList<>();
    for (int i = 1; i < pieces; i++) some.add(cuts.get((int) ((long) cuts.size() * i / pieces)));
    return some;
  }
}
