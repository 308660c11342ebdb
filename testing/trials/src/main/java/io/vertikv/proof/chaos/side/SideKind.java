package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.check.online.CopyWorkload;
import io.vertikv.proof.check.online.FilterWorkload;
import io.vertikv.proof.check.online.JsonWorkload;
import io.vertikv.proof.check.online.LeaseLosses;
import io.vertikv.proof.check.online.SeriesWorkload;
import io.vertikv.proof.check.online.StreamWorkload;
import io.vertikv.proof.check.online.UserWorkload;
import io.vertikv.proof.check.range.RangeWorkload;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** What is done beside the {@linkplain WorkloadKind workloads}, by name. */
public enum SideKind {
  QUEUES(QueueLoad::start),
  CACHES(CacheLoad::start),
  STREAMS(
      (nodes, plan) -> OnlineLoad.start(nodes, plan, violation -> new StreamWorkload(violation, plan.seed() % 2 == 0))),
  USERS((nodes, plan) -> OnlineLoad.start(nodes, plan, UserWorkload::new)),
  FILTERS((nodes, plan) -> OnlineLoad.start(nodes, plan, FilterWorkload::new)),
  JSON((nodes, plan) -> OnlineLoad.start(nodes, plan, JsonWorkload::new)),
  SERIES((nodes, plan) -> OnlineLoad.start(nodes, plan, SeriesWorkload::new)),
  COPY((nodes, plan) -> OnlineLoad.start(nodes, plan,
      violation -> new CopyWorkload(violation, LeaseLosses.OF_SNAPSHOTS, true))),
  RANGES((nodes, plan) -> OnlineLoad.start(nodes, plan,
      violation -> new RangeWorkload(violation, _ -> {}, true))),
  EXPIRY(ExpiryLoad::start);

  public static final List<SideKind> ALL = List.of(values());

  private final BiFunction<Endpoints, LoadPlan, SideLoad> starter;

  SideKind(BiFunction<Endpoints, LoadPlan, SideLoad> starter) { this.starter = starter; }

  /** With the seed and the folder of that load. */
  public SideLoad start(Endpoints endpoints, LoadPlan plan) {
    return starter.apply(endpoints, plan);
  }

  /** As on the command line. */
  public String option() {
    return name().toLowerCase(Locale.ROOT);
  }
}
