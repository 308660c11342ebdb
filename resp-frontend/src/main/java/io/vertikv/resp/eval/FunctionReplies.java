package io.vertikv.resp.eval;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Libraries as FUNCTION LIST and FUNCTION STATS tell of them. */
final class FunctionReplies {
  private static final RespReply ENGINE = RespReply.bulk("LUA");

  private FunctionReplies() {}

  /** @param names of libraries that are wanted; null: all */
  static RespReply list(Libraries libraries, Glob names, boolean withText) {
    List<RespReply> all = new ArrayList<>();
    for (Library library : libraries.all()) {
      if (names == null || names.matches(library.name().getBytes(StandardCharsets.US_ASCII)))
        all.add(library(library, withText));
    }
    return RespReply.array(all);
  }

  private static RespReply library(Library library, boolean withText) {
    List<RespReply> functions = library.functions().stream().map(FunctionReplies::function).toList();
    List<RespReply> fields = new ArrayList<>(List.of(RespReply.bulk("library_name"), RespReply.bulk(library.name()),
        RespReply.bulk("engine"), ENGINE, RespReply.bulk("functions"), RespReply.array(functions)));
    if (withText) fields.addAll(List.of(RespReply.bulk("library_code"), RespReply.bulk(library.text())));
    return RespReply.map(fields);
  }

  private static RespReply function(LibraryFunction function) {
    return RespReply.map(List.of(RespReply.bulk("name"), RespReply.bulk(function.name()), RespReply.bulk("description"),
        RespReply.bulk(function.description()), RespReply.bulk("flags"),
        RespReply.set(ScriptFlag.words(function.flags()).stream().map(RespReply::simple).toList())));
  }

  /** @param running null: no function has run for long */
  static RespReply stats(RunningFunction running, Libraries libraries) {
    RespReply script = running == null
        ? RespReply.NIL
        : RespReply.map(List.of(RespReply.bulk("name"), RespReply.bulk(running.name()), RespReply.bulk("command"),
            RespReply.array(running.command().stream().map(RespReply::bulk).toList()), RespReply.bulk("duration_ms"),
            RespReply.integer(running.millis())));
    return RespReply
        .map(List.of(RespReply.bulk("running_script"), script, RespReply.bulk("engines"), engines(libraries)));
  }

  private static RespReply engines(Libraries libraries) {
    return RespReply.map(List.of(ENGINE, RespReply.map(List.of(RespReply.bulk("libraries_count"),
        RespReply.integer(libraries.all().size()), RespReply.bulk("functions_count"),
        RespReply.integer(libraries.functionCount())))));
  }
}
