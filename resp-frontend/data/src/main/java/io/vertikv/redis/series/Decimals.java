package io.vertikv.redis.series;

import io.vertikv.store.bytes.MalformedBytes;

/**
 * Most measured values have few decimal places. As integers they differ from their neighbours in a few bits, while their doubles differ in about fifty.
 * See Afroozeh, Kuffo and Boncz, <i>ALP: Adaptive Lossless floating-Point Compression</i>.
 */
final class Decimals {
  /** In place of a number of decimal places: the value is stored as its 64 bits. */
  static final int RAW = 15;
  /** In place of an integer: the value has more decimal places, or is too large, not finite or -0. */
  static final long INEXACT = Long.MIN_VALUE;
  private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};
  private static final double EXACT_MAX = 0x1p53;

  private Decimals() {}

  /** The integer from which {@link #value} gives the same bits, or {@link #INEXACT}. */
  static long scaled(double value, int places) {
    double product = Math.rint(value * POWERS[places]);
    long scaled = (long) product;
    return Math.abs(product) <= EXACT_MAX && Double.compare(value(scaled, places), value) == 0 ? scaled : INEXACT;
  }

  static double value(long scaled, int places) { return scaled / POWERS[places]; }

  /** The fewest decimal places of the value, or {@link #RAW}. */
  static int places(double value) {
    for (int places = 0; places < POWERS.length; places++) if (scaled(value, places) != INEXACT) return places;
    return RAW;
  }

  static int checked(long places) {
    if (places != RAW && (places < 0 || places >= POWERS.length)) throw new MalformedBytes(places + " decimal places");
    return (int) places;
  }
}
