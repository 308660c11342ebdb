package io.vertikv.redis.vector;

import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.vector.VectorRows.Location;
import io.vertikv.store.bytes.KeyRange;
import java.util.List;

/**
 * Describes a commit by VADD, VSETATTR and VREM. The client's vector is not stored, so a VADD carries one that gives the
 * same {@link Embedding}, apart from the rounding of floats.
 */
final class VectorChanges {
  private static final int BISECTIONS = 24;
  /** Less than half a step, by more than floats round. */
  private static final double SHIFT_MAX = 0.4999;

  private final KeyChange change;
  private final VectorShape shape;
  private final VectorRows rows;
  private final boolean continued;

  private VectorChanges(KeyChange change) {
    this.change = change;
    shape = VectorHeader.of(change.after()).shape();
    rows = new VectorRows(change.key(), change.after().generation());
    continued = change.hasSameParts();
  }

  /** Removals come last, because a copy that lost its last element would lose its TTL. */
  static void describe(KeyChange change) {
    change.removeUnlessContinued();
    VectorChanges changes = new VectorChanges(change);
    KeyRange vectors = changes.rows.vectorsAfter(0);
    change.eachElement((key, row) -> {
      if (row != null && vectors.contains(key)) changes.stored(key, VectorRows.decode(row, changes.shape));
    });
    if (changes.continued) change.rows(changes.rows.names()).forEach(changes::removeIfDeleted);
    change.emitExpiry();
  }

  private void stored(byte[] key, VectorElement element) {
    byte[] before = continued ? change.was().get(rows.ofName(element.name())) : null;
    if (before != null && Location.decode(before).id() == VectorRows.idOf(key)) {
      change.emit("VSETATTR", change.key().name(), element.name(), element.attributes());
      return;
    }
    // Redis would store empty attributes of a new element, and removes those of an existing one.
    boolean setsAttributes = before != null || element.hasAttributes();
    change.emit("VADD", change.key().name(), shape.projects() ? List.of("REDUCE", shape.dimensions()) : List.of(),
        "FP32", Quantization.blob(input(shape, element.vector())), element.name(), shape.quantization(),
        "M", shape.links(), "EF", shape.buildEffort(),
        setsAttributes ? List.of("SETATTR", element.attributes()) : List.of());
  }

  private void removeIfDeleted(byte[] key, byte[] row) {
    if (row == null && change.was().get(key) != null) change.emit("VREM", change.key().name(), rows.nameOf(key));
  }

  /** What VADD needs in order to store the vector. */
  static float[] input(VectorShape shape, Embedding vector) {
    float[] values = switch (shape.quantization()) {
      case NOQUANT -> undivided(shape, vector);
      case Q8 -> unrounded(vector);
      case BIN -> scaled(shape.direction(vector), vector.norm() / Math.sqrt(shape.dimensions()));
    };
    return shape.projects() ? Hadamard.invert(values, shape.inputDimensions()) : values;
  }

  /**
   * A product with the norm does not always undo the division by it. Each component is one of the few floats that give
   * the stored quotient, and the choice among those decides the norm.
   */
  private static float[] undivided(VectorShape shape, Embedding vector) {
    float[] unit = shape.direction(vector);
    float[] least = new float[unit.length];
    float[] greatest = new float[unit.length];
    for (int i = 0; i < unit.length; i++) {
      float size = Math.abs(unit[i]);
      float near = size * vector.norm();
      if (near / vector.norm() != size) near = near / vector.norm() < size ? Math.nextUp(near) : Math.nextDown(near);
      least[i] = Math.copySign(size != 0 && Math.nextDown(near) / vector.norm() == size ? Math.nextDown(near) : near,
          unit[i]);
      greatest[i] = Math.copySign(size != 0 && Math.nextUp(near) / vector.norm() == size ? Math.nextUp(near) : near,
          unit[i]);
    }
    int low = 0;
    int high = unit.length;
    while (low < high) {
      int middle = (low + high) / 2;
      if (Quantization.norm(mixed(greatest, least, middle)) < vector.norm()) low = middle + 1;
      else high = middle;
    }
    return mixed(greatest, least, low);
  }

  private static float[] mixed(float[] first, float[] rest, int firstCount) {
    float[] values = rest.clone();
    System.arraycopy(first, 0, values, 0, firstCount);
    return values;
  }

  private static float[] scaled(float[] values, double factor) {
    for (int i = 0; i < values.length; i++) values[i] = (float) (values[i] * factor);
    return values;
  }

  /**
   * Rounding to bytes has changed the length, on which the scores depend. So all components but one largest are moved
   * outwards by the same part of a step, or inwards, until the length is the original one.
   */
  private static float[] unrounded(Embedding vector) {
    byte[] steps = vector.unit().toByteArray();
    if (vector.range() == 0) return new float[steps.length];
    double step = (double) vector.range() / Quantization.STEPS;
    int[] counts = new int[Quantization.STEPS + 2];
    int largest = 0;
    for (int i = 0; i < steps.length; i++) {
      counts[Math.abs(steps[i])]++;
      if (Math.abs(steps[i]) > Math.abs(steps[largest])) largest = i;
    }
    int top = Math.abs(steps[largest]);
    counts[top]--;
    double shift = shiftFor(counts, 1 / (step * step) - top * top);
    float[] values = new float[steps.length];
    for (int i = 0; i < steps.length; i++) {
      double size = i == largest ? top : shifted(Math.abs(steps[i]), shift);
      values[i] = (float) ((steps[i] < 0 ? -size : size) * step * vector.norm());
    }
    return values;
  }

  /** The smallest shift that gives the sum of squares. @param counts of the components, by their size in steps */
  private static double shiftFor(int[] counts, double squares) {
    if (Math.abs(squares(counts, 0) - squares) <= Math.ulp((float) squares)) return 0;
    double low = -SHIFT_MAX;
    double high = SHIFT_MAX;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (squares(counts, middle) < squares) low = middle;
      else high = middle;
    }
    return high;
  }

  private static double squares(int[] counts, double shift) {
    double sum = 0;
    for (int size = 0; size < counts.length; size++) sum += counts[size] * shifted(size, shift) * shifted(size, shift);
    return sum;
  }

  private static double shifted(int size, double shift) {
    return Math.clamp(size + shift, 0, Quantization.STEPS);
  }
}
