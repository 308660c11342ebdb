package io.vertikv.server.node;

import java.util.Optional;

/** The version of VertiKV. */
public final class ProductVersion {
  private ProductVersion() {}

  /** From the manifest of the jar that the build makes. */
  public static String number() {
    return Optional.ofNullable(ProductVersion.class.getPackage().getImplementationVersion()).orElse("(not packaged)");
  }
}
