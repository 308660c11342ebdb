package io.vertikv.redis.rdb;

import java.util.List;
import java.util.Optional;

/** Puts the id and the end mark around what a {@link ModuleForm} writes. */
public final class ModuleJoiner implements ValueJoiner {
  private final ModuleForm form;
  private final ModuleForm.Joiner joiner;
  private final RdbEncoder out = new RdbEncoder();
  private final ModuleOutput items = new ModuleOutput(out);

  ModuleJoiner(ModuleForm form) {
    this.form = form;
    joiner = form.joiner();
  }

  /** For a value whose parts are all in memory. */
  public static RdbValue.OfModule whole(ModuleForm form, List<byte[]> parts) {
    ModuleJoiner all = new ModuleJoiner(form);
    parts.forEach(all.joiner::measure);
    for (byte[] part : parts) all.joiner.write(part, all.items);
    return new RdbValue.OfModule(all.id(), all.end());
  }

  private ModuleId id() { return new ModuleId(form.name(), joiner.rdbVersion(form.rdbVersion())); }

  @Override
  public void measure(RdbValue part) { joiner.measure(((RdbValue.ModulePiece) part).bytes()); }

  @Override
  public long heldBytes() { return joiner.heldBytes(); }

  @Override
  public Optional<String> newerServerThan(RdbDialect dialect) { return joiner.newerServerThan(dialect); }

  @Override
  public int code() { return RdbDecoder.MODULE_2; }

  @Override
  public byte[] begin() {
    out.length(id().bits());
    return out.take();
  }

  @Override
  public byte[] write(RdbValue part) {
    joiner.write(((RdbValue.ModulePiece) part).bytes(), items);
    return out.take();
  }

  @Override
  public byte[] end() {
    joiner.end(items);
    out.length(ModuleInput.END);
    return out.take();
  }
}
