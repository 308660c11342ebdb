package io.vertikv.server.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.List;

/** A span as the exporter takes it. The SDK's tracer is not used, because ids and times are already known. */
record FinishedSpan(Resource getResource, String getName, SpanKind getKind, SpanContext getSpanContext,
    SpanContext getParentSpanContext, long getStartEpochNanos, long getEndEpochNanos, Attributes getAttributes,
    StatusData getStatus) implements SpanData {
  private static final InstrumentationScopeInfo SCOPE = InstrumentationScopeInfo.create("io.vertikv");

  @Override
  public InstrumentationScopeInfo getInstrumentationScopeInfo() { return SCOPE; }

  @Override
  @SuppressWarnings("deprecation") // The interface still demands it.
  public io.opentelemetry.sdk.common.InstrumentationLibraryInfo getInstrumentationLibraryInfo() {
    return io.opentelemetry.sdk.common.InstrumentationLibraryInfo.create(SCOPE.getName(), null);
  }

  @Override
  public boolean hasEnded() { return true; }

  @Override
  public List<EventData> getEvents() { return List.of(); }

  @Override
  public List<LinkData> getLinks() { return List.of(); }

  @Override
  public int getTotalRecordedEvents() { return 0; }

  @Override
  public int getTotalRecordedLinks() { return 0; }

  @Override
  public int getTotalAttributeCount() { return getAttributes.size(); }
}
