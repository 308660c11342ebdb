package io.vertikv.proof.copies;

import io.vertikv.proof.run.Program;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the parts share: folders, RDB files, and the cluster that has the data. All methods block. */
final class CopyFixtures implements AutoCloseable {
  /** The data of the parts that do not depend on its size: about 30,000 keys. */
  private static final int SMALL_MEGABYTES = 20;

  private final CopiesPlan plan;
  private final Path kept;
  private final Path scratch;
  private final CopiesReport report;
  private final Program own = withoutCloudLookups(Program.own(Main.class));
  private final List<CopiedCluster> clusters = new ArrayList<>();
  /** Null: no cluster has the data. */
  private CopiedCluster loaded;
  private int folders;

  /** @param kept outlasts the run, while {@code scratch} is new */
  CopyFixtures(CopiesPlan plan, Path kept, Path scratch, CopiesReport report) {
    this.plan = plan;
    this.kept = kept;
    this.scratch = scratch;
    this.report = report;
  }

  /** Keeps Amazon's SDK from asking the machine's metadata service for credentials or a region. */
  private static Program withoutCloudLookups(Program program) {
    return new Program(program.classPath(), program.mainClass(),
        Stream.concat(program.flags().stream(), Stream.of("-Daws.disableEc2Metadata=true")).toList());
  }

  CopiesPlan plan() { return plan; }

  CopiesReport report() { return report; }

  Program own() { return own; }

  Path kept() { return kept; }

  Path newFolder(String purpose) throws IOException {
    return Files.createDirectory(scratch.resolve(++folders + "-" + purpose));
  }

  SeededDump data() throws IOException { return SeededDump.in(kept, plan.megabytes()); }

  SeededDump smallData() throws IOException { return SeededDump.in(kept, SMALL_MEGABYTES); }

  /** Starts an empty cluster of this build. */
  CopiedCluster start(String purpose, int regions) throws IOException, InterruptedException {
    return start(purpose, regions, own, Feature.NEWEST);
  }

  CopiedCluster start(String purpose, int regions, Program program, int clusterVersion)
      throws IOException, InterruptedException {
    CopiedCluster cluster = new CopiedCluster(program, plan.shape(), newFolder(purpose));
    clusters.add(cluster);
    cluster.start(regions, clusterVersion);
    report.say("the cluster \"%s\" has %d nodes, %s", purpose, CopiedCluster.NODES, plan.shape().withRegions(regions));
    return cluster;
  }

  /** Returns a cluster with the {@link #data}, which the caller discards. It is the one that an earlier part has left, if any. */
  CopiedCluster takeLoaded() throws IOException, InterruptedException {
    CopiedCluster cluster = loaded;
    loaded = null;
    if (cluster != null) return cluster;
    cluster = start("source", plan.regions());
    report.say("%s", cluster.importFile(data()).lastLine());
    return cluster;
  }

  void leaveLoaded(CopiedCluster cluster) { loaded = cluster; }

  /** For a part that does not need the data, so that no other node runs beside its measurements. */
  void discardLoaded() throws IOException {
    if (loaded != null) loaded.discard();
    loaded = null;
  }

  /** Ends all nodes, and keeps their folders. New clusters can be started afterwards. */
  @Override
  public void close() throws IOException {
    loaded = null;
    for (CopiedCluster cluster : clusters) cluster.close();
    clusters.clear();
  }
}
