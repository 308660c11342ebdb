package io.vertikv.server.tracing;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceContext;
import io.vertikv.resp.trace.TraceStage;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Turns a trace into spans: one for the command on this node, and below it one for each stage. */
final class TraceSpans {
  private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
  private static final AttributeKey<String> CLIENT = AttributeKey.stringKey("vertikv.client");
  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
  private static final List<String> STAGE_NAMES = Stream.of(TraceStage.values())
      .map(stage -> stage.name().toLowerCase(Locale.ROOT)).toList();

  private final Resource node;

  TraceSpans(String cluster, long store, String version) {
    node = Resource.create(Attributes.builder().put("service.name", "vertikv").put("service.namespace", cluster)
        .put("service.instance.id", String.valueOf(store)).put("service.version", version).build());
  }

  /** @param epochNanos the Unix time at which the monotonic clock was 0 */
  void add(CommandTrace trace, long epochNanos, List<SpanData> spans) {
    TraceContext ids = trace.context();
    String traceId = TraceId.fromLongs(ids.traceHigh(), ids.traceLow());
    SpanContext own = context(traceId, ids.span());
    boolean isRoot = trace.parentSpan() == 0;
    SpanContext parent = isRoot
        ? SpanContext.getInvalid()
        : SpanContext.createFromRemoteParent(traceId, SpanId.fromLong(trace.parentSpan()), TraceFlags.getSampled(),
            TraceState.getDefault());
    String name = isRoot ? trace.name().toUpperCase(Locale.ROOT).replace('|', ' ') : trace.name();
    spans.add(new FinishedSpan(node, name, SpanKind.SERVER, own, parent, epochNanos + trace.beganNanos(),
        epochNanos + trace.endedNanos(), attributes(trace),
        trace.errorType() == null ? StatusData.unset() : StatusData.error()));
    trace.eachStage((stage, beganNanos, endedNanos) -> spans.add(new FinishedSpan(node,
        STAGE_NAMES.get(stage.ordinal()), SpanKind.INTERNAL, context(traceId, ids.span() + 1 + stage.ordinal()), own,
        epochNanos + beganNanos, epochNanos + endedNanos, Attributes.empty(), StatusData.unset())));
  }

  private static SpanContext context(String traceId, long span) {
    return SpanContext.create(traceId, SpanId.fromLong(span), TraceFlags.getSampled(), TraceState.getDefault());
  }

  private static Attributes attributes(CommandTrace trace) {
    AttributesBuilder attributes = Attributes.builder().put(SYSTEM, "redis");
    if (trace.client() != null) attributes.put(CLIENT, trace.client());
    if (trace.errorType() != null) attributes.put(ERROR, trace.errorType());
    return attributes.build();
  }
}
