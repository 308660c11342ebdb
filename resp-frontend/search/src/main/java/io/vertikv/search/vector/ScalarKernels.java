package io.vertikv.search.vector;

/** Plain loops. Those of floats keep two sums, because the compiler may not reorder the additions of one. */
final class ScalarKernels implements Kernels {
  @Override
  public float dot(float[] a, float[] b) {
    float even = 0;
    float odd = 0;
    int i = 0;
    for (; i + 1 < a.length; i += 2) {
      even += a[i] * b[i];
      odd += a[i + 1] * b[i + 1];
    }
    return even + odd + (i < a.length ? a[i] * b[i] : 0);
  }

  @Override
  public float squareDistance(float[] a, float[] b) {
    float even = 0;
    float odd = 0;
    int i = 0;
    for (; i + 1 < a.length; i += 2) {
      even += square(a[i] - b[i]);
      odd += square(a[i + 1] - b[i + 1]);
    }
    return even + odd + (i < a.length ? square(a[i] - b[i]) : 0);
  }

  private static float square(float value) {
    return value * value;
  }

  @Override
  public int dot(byte[] a, byte[] b, int length) {
    int sum = 0;
    for (int i = 0; i < length; i++) sum += a[i] * b[i];
    return sum;
  }
}
