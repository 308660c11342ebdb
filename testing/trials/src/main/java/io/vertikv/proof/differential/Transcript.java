package io.vertikv.proof.differential;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import java.util.ArrayList;
import java.util.List;

/** What one server was asked, and what it answered. */
record Transcript(List<Pipeline> pipelines, List<List<Value>> replies) {
  private static final int DATABASES = 3;
  /** Nobody else's number. */
  private static final int INSPECTOR = 99;

  Transcript() { this(new ArrayList<>(), new ArrayList<>()); }

  List<Value> add(Pipeline pipeline, List<Value> answers) {
    pipelines.add(pipeline);
    replies.add(answers);
    return answers;
  }

  /** Plays a round on a server that is empty, and then reads everything in it. */
  static Transcript of(Round round, ServerClients contender) throws java.io.IOException {
    Transcript transcript = new Transcript();
    // Not compared: Redis has missed some rounds.
    contender.send(new Pipeline(INSPECTOR, List.of(TestCommand.of("ACL", "DELUSER", "u1", "u2", "u3")), 1, false, ""));
    // Redis has not forgotten whether the last number that it read was out of range: see Explained.
    transcript.ask(contender, List.of(TestCommand.of("FLUSHALL"), TestCommand.of("FUNCTION", "FLUSH"),
        TestCommand.of("ZUNION", "1", "none", "WEIGHTS", "1")));
    if (round.ours()) transcript.ask(contender, List.of(TestCommand.of("RAW.DELRANGE", "", "")));
    for (Pipeline each : round.pipelines())
      if (!each.isEmpty()) transcript.add(each, contender.send(each));
    for (int database = 0; database < DATABASES; database++) transcript.inspect(contender, database, round.newer());
    return transcript;
  }

  /** What the clients of the round have sent. */
  List<Pipeline> ofClients() {
    return pipelines.stream().filter(each -> each.client() != INSPECTOR).toList();
  }

  private List<Value> ask(ServerClients contender, List<TestCommand> requests) throws java.io.IOException {
    Pipeline pipeline = new Pipeline(INSPECTOR, requests, 1, false, "");
    return add(pipeline, contender.send(pipeline));
  }

  private void inspect(ServerClients contender, int database, boolean newer) throws java.io.IOException {
    List<Value> all = ask(contender,
        List.of(TestCommand.of("SELECT", "" + database), TestCommand.of("DBSIZE"), TestCommand.of("KEYS", "*")));
    List<String> keys = all.getLast().items().stream().map(Value::text).sorted().toList();
    if (keys.isEmpty()) return;
    List<Value> types = ask(contender, keys.stream().map(key -> TestCommand.of("TYPE", key)).toList());
    List<TestCommand> requests = new ArrayList<>();
    for (int i = 0; i < Math.min(keys.size(), types.size()); i++) {
      String key = keys.get(i);
      requests.addAll(reads(key, types.get(i).text(), newer));
      requests.add(TestCommand.of("PTTL", key));
      if (!newer) requests.add(TestCommand.of("OBJECT", "ENCODING", key));
      if (newer) requests.add(TestCommand.of("HPEXPIRETIME", key, "FIELDS", "5", "f1", "f2", "f3", "1", "2"));
      if (newer) requests.add(TestCommand.of("XPENDING", key, "g1", "-", "+", "1000"));
    }
    ask(contender, requests);
  }

  private static List<TestCommand> reads(String key, String type, boolean newer) {
    List<String> lines = switch (type) {
      case "hash" -> List.of("HGETALL @");
      case "list" -> List.of("LRANGE @ 0 -1");
      case "set" -> List.of("SMEMBERS @");
      case "zset" -> List.of("ZRANGE @ 0 -1 WITHSCORES");
      case "stream" -> List.of(newer ? "XRANGE @ - +" : "XINFO STREAM @ FULL COUNT 0");
      default -> TestedTypes.named(type).map(TestedType::reads).orElse(List.of("GET @"));
    };
    return lines.stream().map(line -> TestCommand.of(TestedType.words(line, key, ""))).toList();
  }
}
