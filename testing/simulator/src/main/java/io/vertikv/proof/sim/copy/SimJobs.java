package io.vertikv.proof.sim.copy;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A client that runs jobs at one site. Blocks. */
final class SimJobs {
  /** Virtual time counts as the processor's, so a smaller share would only make runs longer. */
  private static final String ALL_PROCESSORS = "100";
  private static final long LOOK_MILLIS = 200;

  private final CopyWorld world;
  private final SimProcess process;
  private final JobClient client;

  SimJobs(CopyWorld world, SimProcess process, Site site) {
    this.world = world;
    this.process = process;
    client = new JobClient(new ClusterLink(process.to(site)));
  }

  JobClient client() { return client; }

  void awaitNone() throws IOException { while (client.active().isPresent()) process.pause(LOOK_MILLIS); }

  String submitBackup(String folder, boolean incremental) throws IOException {
    return client.submit(ClusterJobs.JobKind.BACKUP, folder,
        new TreeMap<>(Map.of("incremental", incremental ? "yes" : "no", "cpu-percent", ALL_PROCESSORS)));
  }

  String submitRestore(String folder, boolean replaces) throws IOException {
    return submitRestore(folder, replaces, "");
  }

  /** @param history empty: none is named */
  String submitRestore(String folder, boolean replaces, String history) throws IOException {
    Map<String, String> options = new TreeMap<>(Map.of("replace", replaces ? "yes" : "no"));
    if (!history.isEmpty()) options.put("history", history);
    return client.submit(ClusterJobs.JobKind.RESTORE, folder, options);
  }

  void follow(String id, Report report) throws IOException { client.follow(id, report); }

  void backUp(String folder, boolean incremental, Report report) throws IOException {
    follow(submitBackup(folder, incremental), report);
    world.note("a job has written a backup", 0);
  }
}
