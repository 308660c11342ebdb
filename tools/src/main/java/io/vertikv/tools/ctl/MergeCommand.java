package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl merge}. */
@Command(name = "merge", description = "Merge the regions on both sides of the given boundaries, and wait for it.")
final class MergeCommand extends CtlSubcommand {
  @ArgGroup(multiplicity = "1")
  private Choice choice;

  @Option(names = "--unpin",
      description = "Only allow the scheduler to merge there, once the regions are small and cold.")
  private boolean unpin;

  /** One of them. */
  static final class Choice {
    @Option(names = "--slot", paramLabel = "N", description = "The boundary before this slot of database 0.")
    private Integer slot;

    @Option(names = "--key", paramLabel = "KEY", description = "The boundary before this Redis key of database 0.")
    private String key;

    @Option(names = "--raw", paramLabel = "KEY", description = "The boundary before this raw key.")
    private String raw;

    @Option(names = "--tikv", paramLabel = "KEY", description = "The boundary before this key of TiKV's transactions.")
    private String tikv;

    @Option(names = "--even", paramLabel = "N", description = "The boundaries that `ctl split --even N` makes.")
    private Integer even;

    @Option(names = "--region", paramLabel = "ID", description = "The boundary between this region and the next.")
    private Long region;

    @Option(names = "--all", description = "All pinned boundaries; only with --unpin.")
    private boolean all;
  }

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(client -> {
      if (choice.all && !unpin) throw new CtlFailed("--all needs --unpin");
      String query = query(client);
      if (unpin) client.reachPlacement("regions/unpin" + query);
      ctl.out().println(unpin || merge(client, query) ? "done" : "done: no region starts there");
    });
  }

  private String query(AdminClient client) throws InterruptedException {
    if (choice.all) return "?all=true";
    if (choice.slot != null) return "?slot=" + choice.slot;
    if (choice.key != null) return "?key=" + encoded(choice.key);
    if (choice.raw != null) return "?raw=" + encoded(choice.raw);
    if (choice.tikv != null) return "?tikv=" + encoded(choice.tikv);
    if (choice.even != null) return "?even=" + choice.even;
    String end = client.placement("regions?id=" + choice.region).getString("end");
    if (end.isEmpty()) throw new CtlFailed("region " + choice.region + " is the last one: name the one before it");
    return "?at=" + end;
  }

  /** False: there was nothing to merge. */
  private boolean merge(AdminClient client, String query) throws InterruptedException {
    OperatorWait wait = new OperatorWait(client, ctl.seconds(), "merged");
    for (boolean merged = false;; merged = true) {
      JsonObject said = client.reachPlacement("regions/merge" + query);
      if (said.getBoolean("done")) return merged;
      wait.forAll(said);
    }
  }
}
