package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Search during an {@link UpgradeTrial}: an index of hashes that the earlier program has written, and a vector set. */
final class UpgradedIndex {
  private static final int DOCUMENTS = 40;
  private static final List<String> CREATE = SearchWire
      .command("FT._CREATEIFNX upgraded PREFIX 1 upgraded: SCHEMA parity TAG number NUMERIC parity AS word TEXT");
  private static final List<String> SEARCH = SearchWire
      .command("FT.SEARCH upgraded @parity:{odd} NOCONTENT SORTBY number LIMIT 0 " + DOCUMENTS);
  /** Its scores need counts of words, and its page is deep. */
  private static final List<String> PAGE = SearchWire
      .command("FT.SEARCH upgraded odd WITHSCORES RETURN 1 number SORTBY number LIMIT 15 1");
  private static final List<String> ADD = SearchWire.command("VADD upgraded-vectors VALUES 2 3 4 only");
  private static final List<String> SIMILAR = SearchWire.command("VSIM upgraded-vectors VALUES 2 4 3");
  private static final String REFUSAL = "ERR some nodes of the cluster run an older program";

  private UpgradedIndex() {}

  static void writeDocuments(ChaosNode older) throws IOException, InterruptedException {
    try (RespWire wire = older.connect()) {
      for (int i = 0; i < DOCUMENTS; i++)
        SearchWire.askPatiently(wire,
            SearchWire.command("HSET upgraded:%d number %d parity %s".formatted(i, i, i % 2 == 0 ? "even" : "odd")));
    }
  }

  /** While another node runs a program without search. */
  static void expectRefusals(ChaosNode newer) throws IOException {
    expectRefusals(newer, List.of(CREATE, SEARCH, ADD));
  }

  static void expectRefusals(ChaosNode newer, List<List<String>> commands) throws IOException {
    try (RespWire wire = newer.connect()) {
      for (List<String> command : commands) {
        WireReply reply = wire.ask(command.toArray(String[]::new));
        if (!(reply instanceof WireReply.Failure(String message) && message.startsWith(REFUSAL)))
          throw new ChaosFailed(newer.name() + " answers " + command.getFirst() + " before all are upgraded: " + reply);
      }
    }
  }

  static void expectAnswers(List<ChaosNode> nodes) throws IOException, InterruptedException {
    try (RespWire wire = nodes.getFirst().connect()) {
      SearchWire.askPatiently(wire, CREATE);
      SearchWire.askPatiently(wire, ADD);
    }
    List<String> odd = IntStream.range(0, DOCUMENTS / 2).mapToObj(i -> "upgraded:" + (2 * i + 1)).toList();
    for (ChaosNode node : nodes) {
      expect(node, SEARCH, odd);
      expectPage(node);
      expect(node, SIMILAR, List.of("only"));
    }
  }

  private static void expectPage(ChaosNode node) throws IOException, InterruptedException {
    try (RespWire wire = node.connect()) {
      List<WireReply> page = WireReply.items(SearchWire.askPatiently(wire, PAGE));
      if (page.size() != 4 || !SearchWire.field(page.getLast(), "number").equals(new WireReply.Text("31")))
        throw new ChaosFailed("the page of FT.SEARCH at " + node.name() + " is " + page);
    }
  }

  private static void expect(ChaosNode node, List<String> query, List<String> expected)
      throws IOException, InterruptedException {
    try (RespWire wire = node.connect()) {
      List<String> found = SearchWire.names(SearchWire.askPatiently(wire, query));
      if (!found.equals(expected))
        throw new ChaosFailed(query.getFirst() + " at " + node.name() + " finds " + found + ", not " + expected);
    }
  }
}
