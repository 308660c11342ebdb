package io.vertikv.redis.rdb;

import java.util.List;

/** Puts the id and the end mark around what a {@link ModuleForm} writes. */
public final class ModuleJoiner implements ValueJoiner {
  private final ModuleId id;
  private final ModuleForm.Joiner joiner;
  private final RdbEncoder out = new RdbEncoder();
  private final ModuleOutput items = new ModuleOutput(out);

  ModuleJoiner(ModuleForm form) {
    id = form.id();
    joiner = form.joiner();
  }

  /** For a value whose parts are all in memory. */
  public static RdbValue.OfModule whole(ModuleForm form, List<byte[]> parts) {
    ModuleJoiner all = new ModuleJoiner(form);
    parts.forEach(all.joiner::measure);
    for (byte[] part : parts) all.joiner.write(part, all.items);
    return new RdbValue.OfModule(all.id, all.end());
  }

  @Override
  public void measure(RdbValue part) { joiner.measure(((RdbValue.ModulePiece) part).bytes()); }

  @Override
  public long heldBytes() { return joiner.heldBytes(); }

  @Override
  public int code() { return RdbDecoder.MODULE_2; }

  @Override
  public byte[] begin() {
    out.length(id.bits());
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
