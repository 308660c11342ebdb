package io.vertikv.redis.index;

/**
 * The attributes of a vector field.
 *
 * @param links        M of an HNSW graph
 * @param buildEffort  EF_CONSTRUCTION
 * @param searchEffort EF_RUNTIME
 */
public record VectorOptions(Algorithm algorithm, NumberType type, int dimensions, Metric metric, int links,
    int buildEffort, int searchEffort, double epsilon) {
  public static final int DIMENSIONS_MAX = 32_768;
  public static final int LINKS_MAX = 512;
  public static final int EFFORT_MAX = 1_000_000;

  public enum Algorithm {
    FLAT, HNSW
  }

  public enum Metric {
    L2, IP, COSINE
  }

  /** How clients write each number, little-endian. */
  public enum NumberType {
    FLOAT32(4), FLOAT64(8), FLOAT16(2), BFLOAT16(2), INT8(1), UINT8(1);

    private final int bytes;

    NumberType(int bytes) { this.bytes = bytes; }

    public int bytes() { return bytes; }
  }

  /** The length of one vector as clients send it. */
  public int blobBytes() { return dimensions * type.bytes; }
}
