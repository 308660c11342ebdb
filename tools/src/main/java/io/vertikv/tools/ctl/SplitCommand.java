package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl split}. */
@Command(name = "split",
    description = "Split regions at the given boundaries. The boundaries are pinned: only `ctl merge` removes them.")
final class SplitCommand extends CtlSubcommand {
  @ArgGroup(multiplicity = "1")
  private Choice choice;

  /** One of them. */
  static final class Choice {
    @Option(names = "--slot", paramLabel = "N",
        description = "Start a region at this slot of database 0, from 1 to 16383.")
    private Integer slot;
    @Option(names = "--key", paramLabel = "KEY",
        description = "Start a region at this Redis key of database 0.")
    private String key;
    @Option(names = "--raw", paramLabel = "KEY", description = "Start a region at this raw key.")
    private String raw;
    @Option(names = "--tikv", paramLabel = "KEY", description = "Start a region at this key of TiKV's transactions.")
    private String tikv;

    @Option(names = "--even", paramLabel = "N",
        description = "Divide database 0 into N regions with about the same number of slots. Existing boundaries stay.")
    private Integer even;
    @Option(names = "--region", paramLabel = "ID",
        description = "Split this region in two, at a key that its leader chooses.")
    private Long region;

    String query() {
      if (slot != null) return "?slot=" + slot;
      if (key != null) return "?key=" + encoded(key);
      if (raw != null) return "?raw=" + encoded(raw);
      if (tikv != null) return "?tikv=" + encoded(tikv);
      if (even != null) return "?even=" + even;
      return "?id=" + region;
    }
  }

  @Override
  public Integer call() throws InterruptedException { return ctl.run(this::reach); }

  private void reach(AdminClient client) throws InterruptedException {
    OperatorWait wait = new OperatorWait(client, ctl.seconds(), "split");
    while (true) {
      JsonObject said = client.reachPlacement("regions/split" + choice.query());
      wait.forAll(said);
      if (said.getBoolean("done") || choice.region != null) break;
    }
    ctl.out().println("done");
  }
}
