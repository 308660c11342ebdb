package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.store.version.Feature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A value of each module type during an {@link UpgradeTrial}. */
final class UpgradedTypes {
  private UpgradedTypes() {}

  /** While the cluster has that version, the later types must be refused. Returns their names. */
  static List<String> expectRefusals(ChaosNode newer, int version) throws IOException {
    List<TestedType> later = TestedTypes.ALL.stream().filter(type -> {
      Feature feature = DataTypes.named(type.name()).feature();
      return feature != null && feature.since() > version;
    }).toList();
    UpgradedIndex.expectRefusals(newer, later.stream().map(type -> command(type, type.sample().getFirst())).toList());
    return later.stream().map(TestedType::name).toList();
  }

  static void expectEqualAnswers(List<ChaosNode> nodes) throws IOException, InterruptedException {
    for (TestedType type : TestedTypes.ALL) {
      ask(nodes.getFirst(), type, type.sample());
      List<WireReply> expected = ask(nodes.getFirst(), type, type.reads());
      for (ChaosNode node : nodes) {
        List<WireReply> found = ask(node, type, type.reads());
        if (!found.equals(expected)) throw new ChaosFailed(node.name() + " shows " + found + ", not " + expected);
      }
    }
  }

  private static List<WireReply> ask(ChaosNode node, TestedType type, List<String> lines)
      throws IOException, InterruptedException {
    List<WireReply> replies = new ArrayList<>();
    try (RespWire wire = node.connect()) {
      for (String line : lines) replies.add(SearchWire.askPatiently(wire, command(type, line)));
    }
    return replies;
  }

  private static List<String> command(TestedType type, String line) {
    return TestedType.words(line, "upgraded-" + type.name(), "text");
  }
}
