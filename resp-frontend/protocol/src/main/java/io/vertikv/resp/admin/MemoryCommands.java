package io.vertikv.resp.admin;

import static io.vertikv.resp.session.SessionCommand.ofNode;

import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.admin.InfoCommand.Database;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.session.stats.MemoryAccount;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** MEMORY's subcommands without USAGE, which is one on data. */
final class MemoryCommands {
  private static final SessionCommand HELP = SessionCommand.help(
      "MEMORY <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "DOCTOR",
      "    Return memory problems reports.",
      "MALLOC-STATS",
      "    Return internal statistics report from the memory allocator.",
      "PURGE",
      "    Attempt to purge dirty pages for reclamation by the allocator.",
      "STATS",
      "    Return information about the memory usage of the server.",
      "USAGE <key> [SAMPLES <count>]",
      "    Return memory in bytes used by <key> and its value. Nested values are",
      "    sampled up to <count> times (default: 5, 0 means sample all).",
      "HELP",
      "    Print this help.");
  /** From here on the heap has little room left for what a burst needs. */
  private static final double HEAP_FULL = 0.9;

  private MemoryCommands() {}

  static Map<String, SessionCommand> all(ServerFacts facts) {
    return Map.of(
        "MEMORY|DOCTOR", ofNode((frontEnd, args) -> RespReply.verbatim(advice(facts.memory()))),
        "MEMORY|MALLOC-STATS", ofNode((frontEnd, args) -> RespReply.verbatim(kinds(facts.memory()))),
        "MEMORY|PURGE", ofNode((frontEnd, args) -> RespReply.OK),
        "MEMORY|STATS", SessionCommand.of((session, args) -> statistics(facts, session),
            (frontEnd, tx, args) -> statistics(facts.memory(), KeyspaceFigures.of(frontEnd, tx, args), frontEnd)),
        "MEMORY|HELP", HELP);
  }

  private static String advice(ServerFacts.Memory memory) {
    return memory.heapUsed() > HEAP_FULL * memory.heapMax()
        ? "The heap is nearly full: give the process more memory (VERTIKV_MEMORY) or make memory.version-cache smaller.\n"
        : "No problem found: the heap has room, and the caches beside it have limits.\n";
  }

  private static String kinds(ServerFacts.Memory memory) {
    return String.format(Locale.ROOT,
        "heap used %d, committed %d, at most %d\ndirect buffers %d\nengine %d\nresident %d, at its highest %d\n",
        memory.heapUsed(), memory.heapCommitted(), memory.heapMax(), memory.direct(), memory.engine(),
        memory.resident(), memory.residentPeak());
  }

  private static RespReply statistics(ServerFacts facts, Session session) {
    ReplyPromise answer = session.later();
    session.whenAnswered(() -> KeyspaceFigures.count(session)
        .start(databases -> answer.reply(statistics(facts.memory(), databases, session.frontEnd())), answer::reply));
    return SessionCommand.LATER;
  }

  private static RespReply statistics(ServerFacts.Memory memory, List<Database> databases, FrontEnd frontEnd) {
    ReplyFields fields = new ReplyFields();
    fields.put("peak.allocated", memory.residentPeak());
    fields.put("total.allocated", memory.used());
    fields.put("startup.allocated", 0);
    fields.put("replication.backlog", 0);
    fields.put("clients.slaves", 0);
    fields.put("clients.normal", frontEnd.replyMemory().bytes());
    fields.put("cluster.links", 0);
    fields.put("aof.buffer", 0);
    fields.put("lua.caches", 0);
    fields.put("functions.caches", 0);
    fields.put("keys.count", databases.stream().mapToLong(Database::keys).sum());
    fields.put("keys.bytes-per-key", 0);
    fields.put("dataset.bytes", memory.engine());
    fields.put("allocator.allocated", memory.used());
    fields.put("allocator.resident", memory.resident());
    fields.put("fragmentation", RespReply.decimal((double) memory.resident() / Math.max(1, memory.used())));
    fields.put("vertikv.heap.used", memory.heapUsed());
    fields.put("vertikv.direct.used", memory.direct());
    fields.put("vertikv.engine.used", memory.engine());
    for (MemoryAccount account : frontEnd.memoryAccounts()) {
      fields.put("vertikv." + account.name() + ".used", account.bytes());
      fields.put("vertikv." + account.name() + ".max", account.bytesMax());
    }
    return fields.map();
  }
}
