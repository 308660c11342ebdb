package io.vertikv.placement.scheduler;

import io.vertikv.store.group.Succession;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The {@link LeaderLayout} at one moment, for operators.
 *
 * @param ledElsewhere the regions that the leading store does not lead
 * @param cause why the leaders are spread, or the limit that gathered ones have reached
 * @param leftMillis until the layout changes, if the load stays as it is; empty: it does not change then
 * @param waitMillis for how long the load must call for the other layout
 */
public record LayoutStatus(Succession.Plan plan, long ledElsewhere, Optional<SpreadCause> cause,
    OptionalLong leftMillis, long waitMillis) {

  /** For programs. A new placement leader is {@code undecided} until the regions have reported. */
  public String label() {
    return plan.isGathered() ? "gathered" : cause.isPresent() ? "spread" : "undecided";
  }

  /** For people. */
  public String text() {
    if (plan.isGathered()) return gatheredText();
    if (cause.isEmpty()) return "Placement decides where the leaders go when all regions have reported.";
    String spread = "Leaders are spread, because " + cause.get().text() + ".";
    if (!cause.get().endsWithLoad()) return spread;
    return spread + " They gather on one store " + (leftMillis.isPresent()
        ? "in " + seconds(leftMillis.getAsLong()) + " if the load stays low."
        : "after " + seconds(waitMillis) + " of low load.");
  }

  private String gatheredText() {
    String gathered = "Leaders are gathered on store " + plan.leading()
        + (ledElsewhere == 0 ? "" : " (all but " + ledElsewhere + ")") + ", because that makes writes faster. ";
    if (plan.successor() == 0) return gathered + "No other store can take over.";
    return gathered + "Its successor is store " + plan.successor() + ". They spread "
        + (cause.isPresent() && leftMillis.isPresent()
            ? "in " + seconds(leftMillis.getAsLong()) + " if the load stays high, because " + cause.get().text() + "."
            : "after " + seconds(waitMillis) + " of overload, or when there are more stores than replicas.");
  }

  private static String seconds(long millis) { return Math.ceilDiv(millis, 1_000) + " s"; }
}
