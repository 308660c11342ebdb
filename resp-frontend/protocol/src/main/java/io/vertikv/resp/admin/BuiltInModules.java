package io.vertikv.resp.admin;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports the types that are modules in Redis as loaded modules, because libraries look for them before they use their commands. */
final class BuiltInModules {
  /** Of the modules in Redis 8.8.0. */
  private static final int VERSION = 80800;

  private BuiltInModules() {}

  /** The reply of MODULE LIST. */
  static RespReply list() {
    return RespReply.array(names().map(name -> new ReplyFields().put("name", name).put("ver", VERSION).put("path", "")
        .put("args", RespReply.EMPTY_ARRAY).map()).toList());
  }

  static void info(InfoSection.Lines lines) {
    names().forEach(
        name -> lines.put("module", "name=%s,ver=%d,api=1,filters=0,usedby=[],using=[],options=[]", name, VERSION));
  }

  /** Tests for a module's commands; an unknown module has none. */
  static Predicate<CommandSpec> commandsOf(String module) {
    // The commands of indexes and the queries by label belong to no type.
    if (module.equalsIgnoreCase("search")) return command -> command.name().startsWith("FT.");
    if (module.equalsIgnoreCase("timeseries")) return command -> command.name().startsWith("TS.");
    List<String> names = types().filter(type -> type.moduleName().equalsIgnoreCase(module))
        .flatMap(type -> type.commands().stream()).map(CommandSpec::name).toList();
    return command -> names.contains(command.name());
  }

  private static Stream<String> names() { return types().map(ModuleType::moduleName).distinct(); }

  private static Stream<ModuleType> types() {
    return DataTypes.ALL.stream().filter(ModuleType.class::isInstance).map(ModuleType.class::cast);
  }
}
