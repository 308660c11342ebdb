package io.vertikv.search.query;

/** The two sums over vectors of floats. An index may compute them with the processor's vector instructions. */
public interface VectorArithmetic {
  /** Gives the same bits on every machine. */
  VectorArithmetic PLAIN = new VectorArithmetic() {
    @Override
    public float dotProduct(float[] one, float[] other) {
      float sum = 0;
      for (int i = 0; i < one.length; i++) sum += one[i] * other[i];
      return sum;
    }

    @Override
    public float squareDistance(float[] one, float[] other) {
      float sum = 0;
      for (int i = 0; i < one.length; i++) sum += (one[i] - other[i]) * (one[i] - other[i]);
      return sum;
    }
  };

  float dotProduct(float[] one, float[] other);

  float squareDistance(float[] one, float[] other);
}
