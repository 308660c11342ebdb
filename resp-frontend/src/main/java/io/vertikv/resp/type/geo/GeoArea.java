package io.vertikv.resp.type.geo;

import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.zset.RedisZset;
import io.vertikv.txn.Tx;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A circle or a box around a place, and the members of a sorted set that lie in it. Up to nine cells are read, at the level where they cover the area. Which
 * ones, and in which order, is as in Redis, since that is the order of a reply which is not sorted.
 *
 * @param reachEast  from the center, in meters
 * @param reachNorth the same; of a circle, both are its radius
 */
public record GeoArea(GeoPoint center, boolean round, double reachEast, double reachNorth) {
  /** Half of the equator on the map. */
  private static final double MAP_METERS = 20037726.37;
  /** Towards the poles cells get narrow: one level less behind each. */
  private static final double[] NARROW_LATITUDES = {66, 80};
  /** Columns and rows from the center's cell. */
  private static final int[][] NEIGHBOURS = {{0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1},
      {-1, -1}};

  public record Found(Slice member, double score, GeoPoint point, double meters) {}

  /** Shows the members in it until the visitor says false, as {@link RedisZset#rangeWhile} does. */
  void search(Tx tx, RedisZset places, Predicate<Found> visitor) {
    for (GeoCell cell : cells()) {
      boolean goesOn = places.rangeWhile(cell.scores(), (member, score) -> {
        tx.execution().spend(1);
        GeoPoint point = GeoPoint.ofScore(score);
        // The cheap half of the question first.
        if (center.metersNorthOrSouth(point) > (round ? reachNorth + 1 : reachNorth)) return true;
        if (!round && point.metersTo(new GeoPoint(center.longitude(), point.latitude())) > reachEast) return true;
        double meters = center.metersTo(point);
        return round && meters > reachEast || visitor.test(new Found(member, score, point, meters));
      });
      if (!goesOn) return;
    }
  }

  private Set<GeoCell> cells() {
    double upAndDown = reachNorth / GeoPoint.EARTH_RADIUS_METERS / GeoPoint.RADIANS_PER_DEGREE;
    double north = center.latitude() + upAndDown;
    double south = center.latitude() - upAndDown;
    double nearestToPole = center.latitude() < 0 ? south : north;
    double sideways = reachEast / GeoPoint.EARTH_RADIUS_METERS / Math.cos(nearestToPole * GeoPoint.RADIANS_PER_DEGREE)
        / GeoPoint.RADIANS_PER_DEGREE;
    double east = center.longitude() + sideways;
    double west = center.longitude() - sideways;
    GeoCell middle = GeoCell.of(center, level(), GeoPoint.LATITUDE_MAX);
    boolean tooSmall = middle.moved(0, 1).north() < north || middle.moved(0, -1).south() > south
        || middle.moved(1, 0).east() < east
        || middle.moved(-1, 0).west() > west;
    if (tooSmall && middle.level() > 1) middle = GeoCell.of(center, middle.level() - 1, GeoPoint.LATITUDE_MAX);
    Set<GeoCell> cells = new LinkedHashSet<>();
    for (int[] step : NEIGHBOURS) {
      boolean needless = step[0] > 0 && middle.east() > east || step[0] < 0 && middle.west() < west
          || step[1] > 0 && middle.north() > north || step[1] < 0 && middle.south() < south;
      if (!needless || middle.level() == 1) cells.add(middle.moved(step[0], step[1]));
    }
    return cells;
  }

  private int level() {
    double reach = round ? reachEast : Math.hypot(reachEast, reachNorth);
    if (reach == 0) return GeoCell.LEVEL_MAX;
    int level = -1;
    for (double size = reach; size < MAP_METERS; size *= 2) level++;
    for (double latitude : NARROW_LATITUDES) if (Math.abs(center.latitude()) > latitude) level--;
    return Math.clamp(level, 1, GeoCell.LEVEL_MAX);
  }
}
