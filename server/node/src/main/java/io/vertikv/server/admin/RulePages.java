package io.vertikv.server.admin;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.RuleReview;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.scheduler.RuleProgress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** /placement/rules: reads the changes that operators ask for, and lists the rules. */
final class RulePages {
  /** Above that of a rule for all keys, which is 0. */
  private static final int PRIORITY = 100;

  /** @param objection why it must not be proposed; empty: it may be */
  record Change(ClusterCommand command, Optional<String> objection) {}

  private RulePages() {}

  /** @throws IllegalArgumentException if the question describes no rule */
  static Change put(PlacementQuestion question, ClusterState record) {
    RuleRange range = RuleRange.of(question);
    PlacementRule rule = rule(question, range, record.config());
    RuleReview review = new RuleReview(record);
    Optional<String> rival = review.rivalOf(rule).map(other -> "rule " + other.id() + " covers some of these keys with "
        + "the same priority, " + rule.priority() + ": give the rule that shall count there a higher one");
    return new Change(new ClusterCommand.PutRule(rule),
        rival.or(() -> unlessForced(question, review.unmet(rule).or(() -> review.risk(record.rules().with(rule))))));
  }

  static Change remove(PlacementQuestion question, ClusterState record) {
    String name = question.parameter("name").orElse("");
    return new Change(new ClusterCommand.RemoveRule(name),
        unlessForced(question, new RuleReview(record).risk(record.rules().without(name))));
  }

  private static Optional<String> unlessForced(PlacementQuestion question, Optional<String> objection) {
    return question.flag("force")
        ? Optional.empty()
        : objection.map(why -> why + ": repeat the command with --force if this is what you want");
  }

  private static PlacementRule rule(PlacementQuestion question, RuleRange range, PlacementConfig config) {
    PageQuery query = new PageQuery(question.parameters());
    long replicas = query.number("replicas", 1, Demand.COUNT_MAX).orElse(config.get(PlacementSetting.REPLICAS));
    long priority = query.number("priority", 0, PlacementRule.PRIORITY_MAX).orElse(range.isAll() ? 0L : PRIORITY);
    return new PlacementRule(query.text("name").orElse(""), range.start(), range.end(), (int) priority, PlacementRule
        .demands((int) replicas, constraints(query, "on"), constraints(query, "leader"), config.labelLevels()));
  }

  private static List<LabelConstraint> constraints(PageQuery query, String name) {
    return query.text(name).stream().flatMap(text -> Stream.of(text.split(" ", -1))).map(LabelConstraint::parse)
        .toList();
  }

  static JsonObject list(PlacementQueries overview) {
    RuleReview review = new RuleReview(overview.record());
    boolean known = !overview.collecting() && overview.gaps() == 0 && !overview.isRecounting();
    JsonArray all = new JsonArray();
    for (RuleProgress progress : overview.rules()) {
      Optional<String> unmet = review.unmet(progress.rule());
      all.add(json(progress.rule()).put("regions", progress.regions()).put("placed", progress.placed())
          .put("led", progress.led()).put("problem", unmet.orElse(""))
          .put("state", unmet.isPresent() ? "unsatisfiable" : known ? state(progress) : "unknown"));
    }
    return new JsonObject().put("rules", all);
  }

  private static String state(RuleProgress progress) {
    if (!progress.split()) return "splitting";
    if (progress.regions() == 0) return "overridden";
    return progress.met() ? "met" : "pending";
  }

  private static JsonObject json(PlacementRule rule) {
    Demand last = rule.demands().getLast();
    List<LabelConstraint> on = last.role() == DemandRole.LEADER ? List.of() : last.constraints();
    List<LabelConstraint> leader = rule.leader() == null ? List.of() : rule.leader().constraints();
    RuleRange range = new RuleRange(rule.start(), rule.end());
    return new JsonObject().put("rule", rule.id()).put("keys", range.text()).put("range", range.parameters())
        .put("priority", rule.priority()).put("replicas", rule.replicas()).put("on", text(on.stream()))
        .put("leader", text(leader.stream().filter(each -> !on.contains(each))));
  }

  private static String text(Stream<LabelConstraint> constraints) {
    return constraints.map(LabelConstraint::text).collect(Collectors.joining(" "));
  }
}
