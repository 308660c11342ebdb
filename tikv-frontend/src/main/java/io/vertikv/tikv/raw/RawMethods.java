package io.vertikv.tikv.raw;

import io.vertikv.tikv.call.TikvMethod;
import java.util.List;

/** The methods of the raw API. */
public final class RawMethods {
  public static final List<TikvMethod> TABLE = List.of();

  private RawMethods() {}
}
