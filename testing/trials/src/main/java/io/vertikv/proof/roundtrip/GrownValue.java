package io.vertikv.proof.roundtrip;

import io.vertikv.proof.generate.Growth;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A kind of value that grows: by many small commands, or, for the wide ones, by elements of the greatest length. */
public final class GrownValue {
  public static final List<GrownValue> ALL = Stream.concat(
      Stream.of(CoreGrowth.values()).map(core -> new GrownValue(core.type(), core.growth())),
      TestedTypes.ALL.stream().flatMap(type -> type.growths().stream().map(each -> new GrownValue(type.name(), each))))
      .toList();

  private static final String WIDE = "wide-";
  /** The default of limits.bulk-length. */
  private static final int ARGUMENT_BYTES_MAX = 16 << 20;
  private static final int PIECE_BYTES = 256 << 10;
  private static final int PIECE_BYTES_MIN = 32 << 10;
  /** Some commands read the whole value, so the number of pieces must not grow with its size. */
  private static final int PIECES = 10;

  private final String type;
  private final Growth growth;

  private GrownValue(String type, Growth growth) {
    this.type = type;
    this.growth = growth;
  }

  /** @throws IllegalArgumentException no kind has this name */
  public static GrownValue named(String name) {
    return ALL.stream().filter(each -> each.toString().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("must be among " + ALL));
  }

  /** As TYPE answers; empty if it is no key of a database. */
  String type() { return type; }

  boolean isWide() { return growth.name().startsWith(WIDE); }

  /** The value on whose samples the commands for this one are chosen. */
  GrownValue sampledAs() {
    return isWide() && !type.isEmpty() ? named(growth.name().substring(WIDE.length())) : this;
  }

  @Override
  public String toString() { return growth.name(); }

  /** The commands that make a value with a TTL that is small enough for the node to accept them all. */
  List<List<String>> commands(String key, int bytes) {
    List<List<String>> commands = new ArrayList<>(beginning(key, bytes));
    for (int offset = 0; offset < bytes; offset += PIECE_BYTES)
      commands.addAll(piece(key, offset, Math.min(PIECE_BYTES, bytes - offset)));
    commands.add(List.of("PEXPIREAT", key, "" + CoreGrowth.FAR_MILLIS));
    return commands;
  }

  /** Grows the value to that size, or as near to a limit as smaller and smaller pieces get. Returns what happened. */
  String grow(SmallNode node, String key, int bytes) throws IOException {
    node.pipeline(beginning(key, bytes));
    int pieceBytes = isWide() ? ARGUMENT_BYTES_MAX : Math.max(PIECE_BYTES, bytes / PIECES);
    int offset = 0;
    String refusal = "";
    while (offset < bytes && pieceBytes >= PIECE_BYTES_MIN) {
      int next = Math.min(pieceBytes, bytes - offset);
      List<WireReply> errors = node.pipeline(piece(key, offset, next)).stream()
          .filter(WireReply.Failure.class::isInstance).toList();
      if (errors.isEmpty()) {
        offset += next;
      } else {
        refusal = ", then " + ((WireReply.Failure) errors.getFirst()).message();
        pieceBytes = next / 4;
      }
    }
    if (offset == 0) throw new IOException(this + " does not grow" + refusal);
    return String.format(Locale.ROOT, "%s: %,d bytes%s", this, offset, refusal);
  }

  private List<List<String>> beginning(String key, int bytes) {
    return growth.beginning().apply(bytes).stream().map(line -> TestedType.words(line, key, "")).toList();
  }

  /** The commands that add the bytes from that offset on. */
  private List<List<String>> piece(String key, int offset, int bytes) {
    // The numbers must rise, also when the pieces get smaller.
    int first = 1 + offset / growth.elementBytes();
    int count = isWide() ? 1 : Math.max(1, bytes / growth.elementBytes());
    return growth.piece().apply(new Growth.Piece(key, offset, bytes, first, count));
  }
}
