package io.vertikv.server.admin;

import io.vertikv.raft.RaftStatus;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How far the replicas of the whole cluster are, in an answer of bounded size. First every node names its groups that are worst off, and sums up
 * the followers of those that it leads. Then every node describes its replicas of the groups that were chosen. Only for the home loop.
 *
 * <pre>
 * topic "lag"       {"limit": …}      {"replicas": …, "leads": …, "groups": [{"group": …, "rank": …}],
 *                                      "followers": [{"store": …, "lagging": …, "behindMax": …}], "catchUp": …}
 * topic "replicas"  {"groups": […]}   {"groups": [as in GET /cluster]}
 * </pre>
 */
final class ReplicaProgress {
  static final int GROUPS_DEFAULT = 100;
  static final int GROUPS_MAX = 1_000;

  /** Ranks above that of any lag in entries. The placement group is always shown. */
  private static final long PLACEMENT = Long.MAX_VALUE;
  private static final long LEADERLESS = PLACEMENT - 1;
  private static final long FOLLOWER_SILENT = PLACEMENT - 2;
  private static final Comparator<Lag> WORST_FIRST = Comparator.comparingLong(Lag::rank).reversed()
      .thenComparingLong(Lag::group);

  private record Follower(long store, long behind, boolean answers) {}

  /** @param followers none unless it leads */
  private record Lag(long group, long rank, boolean leads, List<Follower> followers) {}

  /** The answers of both rounds. */
  record Found(NodeQuestions.Answers lags, NodeQuestions.Answers views, boolean more) {
    /** Completes the local status, which has the stores and no groups. */
    JsonObject addTo(JsonObject status) {
      SortedMap<Long, Map<Long, JsonObject>> byGroup = new TreeMap<>();
      views.given().forEach((store, answer) -> NodeQuestions.objects(answer, "groups")
          .forEach(view -> byGroup.computeIfAbsent(view.getLong("group"), _ -> new TreeMap<>()).put(store, view)));
      NodeQuestions.objects(status, "stores").forEach(this::sumUp);
      long self = status.getLong("store");
      List<JsonObject> groups = byGroup.values().stream().map(its -> ReplicaViews.merged(its, self)).toList();
      SortedMap<Long, NodeQuestions.Absence> missing = new TreeMap<>(lags.missing());
      missing.putAll(views.missing());
      return status.put("groups", new JsonArray(groups)).put("more", more).put("missing",
          new NodeQuestions.Answers(views.given(), missing).missingJson());
    }

    private void sumUp(JsonObject store) {
      JsonObject own = lags.given().get(store.getLong("store"));
      if (own != null) store.put("replicas", own.getLong("replicas")).put("leads", own.getLong("leads"));
      if (own != null && !own.getString("catchUp", "").isEmpty()) store.put("catchUp", own.getString("catchUp"));
      List<JsonObject> seen = lags.given().values().stream()
          .flatMap(answer -> NodeQuestions.objects(answer, "followers").stream())
          .filter(follower -> follower.getLong("store").equals(store.getLong("store"))).toList();
      // Only the leader's answer says what a store lacks.
      if (seen.isEmpty() && store.getLong("leads", 0L) == 0) return;
      store.put("lagging", seen.stream().mapToLong(each -> each.getLong("lagging")).sum()).put("behindMax",
          seen.stream().mapToLong(each -> each.getLong("behindMax")).max().orElse(0));
    }
  }

  private final NodeQuestions questions;

  ReplicaProgress(NodeQuestions questions, LocalGroups local, Supplier<CatchUpProgress> catchUp) {
    this.questions = questions;
    questions.serve("lag", (question, answer) -> local.inEach(ReplicaProgress::lag,
        all -> answer.accept(lags(all, Math.clamp(question.getLong("limit", 0L), 0, GROUPS_MAX))
            .put("catchUp", catchUp.get().text()))));
    questions.serve("replicas", (question, answer) -> {
      JsonArray ids = question.getJsonArray("groups", new JsonArray());
      Set<Long> wanted = IntStream.range(0, ids.size()).limit(GROUPS_MAX).mapToObj(ids::getLong)
          .collect(Collectors.toSet());
      local.inEach(member -> wanted.contains(member.group().id()) && isMember(member) ? ReplicaViews.of(member) : null,
          views -> answer.accept(JsonObject.of("groups", new JsonArray(views))));
    });
  }

  /** @param group only this one; 0: those that are worst off */
  void gather(int limit, long group, Consumer<Found> then) {
    questions.askAll("lag", JsonObject.of("limit", limit), lags -> {
      List<Long> ranked = lags.given().values().stream()
          .flatMap(answer -> NodeQuestions.objects(answer, "groups").stream())
          .map(each -> new Lag(each.getLong("group"), each.getLong("rank"), false, List.of())).sorted(WORST_FIRST)
          .map(Lag::group).distinct().toList();
      boolean more = group == 0 && (ranked.size() > limit
          || lags.given().values().stream().anyMatch(answer -> answer.getLong("replicas") > limit));
      List<Long> chosen = group != 0 ? List.of(group) : ranked.stream().limit(limit).toList();
      questions.askAll("replicas", JsonObject.of("groups", new JsonArray(chosen)),
          views -> then.accept(new Found(lags, views, more)));
    });
  }

  /** Every store has an object for the placement group, also if it holds no replica of it. */
  private static boolean isMember(LocalGroups.Member member) {
    return !member.group().isRetired() && member.group().membership().isInitialised();
  }

  private static Lag lag(LocalGroups.Member member) {
    if (!isMember(member)) return null;
    RaftGroup group = member.group();
    List<Follower> followers = group.leads() ? followers(group) : List.of();
    long rank = group.leaderStore() == 0 ? LEADERLESS : 0;
    for (Follower each : followers) rank = Math.max(rank, each.answers ? each.behind : FOLLOWER_SILENT);
    return new Lag(group.id(), group.id() == StoreGroups.PLACEMENT_GROUP ? PLACEMENT : rank, group.leads(), followers);
  }

  private static List<Follower> followers(RaftGroup group) {
    RaftStatus status = group.status();
    return status.peers().stream().map(peer -> new Follower(group.addresses().storeOf(peer.peer()),
        Math.max(0, status.commitIndex() - peer.matched()), peer.active())).toList();
  }

  private static JsonObject lags(List<Lag> all, int limit) {
    JsonArray worst = new JsonArray(all.stream().sorted(WORST_FIRST).limit(limit)
        .map(lag -> JsonObject.of("group", lag.group, "rank", lag.rank)).toList());
    JsonArray followers = new JsonArray();
    all.stream().flatMap(lag -> lag.followers.stream()).collect(Collectors.groupingBy(Follower::store))
        .forEach((store, its) -> followers.add(JsonObject.of("store", store,
            "lagging", its.stream().filter(each -> each.behind > 0).count(),
            "behindMax", its.stream().mapToLong(Follower::behind).max().orElseThrow())));
    return JsonObject.of("replicas", all.size(), "leads", all.stream().filter(Lag::leads).count(), "groups", worst,
        "followers", followers);
  }
}
