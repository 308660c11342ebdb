package io.vertikv.redis.sketch.countmin;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.redis.sketch.SketchType;
import io.vertikv.redis.type.ValueType;
import java.util.List;

/** Count-min sketches. Redis' form is {@code width | depth | count | counters}. */
public final class CountMinType extends SketchType {
  private static final ValueType TAG = ValueType.of(12);

  @Override
  public ValueType tag() { return TAG; }

  @Override
  public String name() { return "CMSk-TYPE"; }

  @Override
  public List<CommandSpec> commands() { return new CountMinCommands(this).table(); }

  @Override
  protected SketchImage readRdb(ModuleInput in) {
    CountMinState state = CountMinState.of(in.unsigned(), in.unsigned(), in.unsigned());
    return new SketchImage(state.encode(), readArray(in, state.grid().bytes()));
  }

  @Override
  protected void writeRdb(SketchImage image, ModuleOutput out) {
    CountMinState state = CountMinState.decode(image.state());
    out.unsigned(state.grid().width());
    out.unsigned(state.grid().depth());
    out.unsigned(state.count());
    out.string(image.array());
  }

  @Override
  protected void check(SketchImage image) {
    SketchImage.require(CountMinState.decode(image.state()).grid().bytes() == image.array().length);
    SketchImage.require(image.texts().isEmpty());
  }
}
