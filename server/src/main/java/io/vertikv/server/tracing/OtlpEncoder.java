package io.vertikv.server.tracing;

import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceContext;
import io.vertikv.resp.trace.TraceStage;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Writes traces as OTLP's {@code ExportTraceServiceRequest}, in protobuf: one span for the command on this node, and below it one for each
 * stage. OpenTelemetry's own exporter takes more than a pipelined GET can spare (docs/operate/tracing.md). For one thread.
 *
 * <pre>
 * request:  1 {1 resource {1 attribute*} | 2 {1 scope {1 name} | 2 span*}}
 * span:     1 trace id | 2 span id | 4 parent's id | 5 name | 6 kind | 7 start | 8 end | 9 attribute* | 15 status {3 code}
 * attribute: 1 key | 2 value {1 string}
 * </pre>
 */
final class OtlpEncoder {
  private static final int VARINT = 0;
  private static final int FIXED_64 = 1;
  private static final int SIZED = 2;
  private static final int KIND_INTERNAL = 1;
  private static final int KIND_SERVER = 2;
  private static final int STATUS_ERROR = 2;
  private static final List<byte[]> STAGE_NAMES = Stream.of(TraceStage.values())
      .map(stage -> utf8(stage.name().toLowerCase(Locale.ROOT))).toList();
  private static final byte[] SCOPE = message(1, utf8("io.vertikv"));
  private static final byte[] REDIS = attribute("db.system.name", "redis");
  private static final byte[] FAILED = tag(new ByteWriter(), 3, VARINT).varint(STATUS_ERROR).toByteArray();

  private final byte[] resource;
  private final ByteWriter span = new ByteWriter();
  private final ByteWriter spans = new ByteWriter();

  OtlpEncoder(String cluster, long store, String version) {
    ByteWriter out = new ByteWriter();
    for (byte[] each : List.of(attribute("service.name", "vertikv"), attribute("service.namespace", cluster),
        attribute("service.instance.id", String.valueOf(store)), attribute("service.version", version)))
      field(out, 1, each);
    resource = out.toByteArray();
  }

  /** @param epochNanos the Unix time at which the monotonic clock was 0 */
  byte[] encode(List<CommandTrace> traces, long epochNanos) {
    spans.clear();
    field(spans, 1, SCOPE);
    for (CommandTrace trace : traces) add(trace, epochNanos);
    return message(1, field(field(new ByteWriter(), 1, resource), 2, spans.toByteArray()).toByteArray());
  }

  private void add(CommandTrace trace, long epochNanos) {
    TraceContext ids = trace.context();
    String name = trace.parentSpan() == 0 ? trace.name().toUpperCase(Locale.ROOT).replace('|', ' ') : trace.name();
    begin(ids, ids.span(), trace.parentSpan(), utf8(name), KIND_SERVER);
    field(span, 9, REDIS);
    if (trace.client() != null) field(span, 9, attribute("vertikv.client", trace.client()));
    if (trace.errorType() != null) field(field(span, 9, attribute("error.type", trace.errorType())), 15, FAILED);
    end(epochNanos + trace.beganNanos(), epochNanos + trace.endedNanos());
    trace.eachStage((stage, beganNanos, endedNanos) -> {
      begin(ids, ids.span() + 1 + stage.ordinal(), ids.span(), STAGE_NAMES.get(stage.ordinal()), KIND_INTERNAL);
      end(epochNanos + beganNanos, epochNanos + endedNanos);
    });
  }

  private void begin(TraceContext trace, long id, long parent, byte[] name, int kind) {
    span.clear();
    tag(span, 1, SIZED).varint(2 * Long.BYTES).u64(trace.traceHigh()).u64(trace.traceLow());
    tag(span, 2, SIZED).varint(Long.BYTES).u64(id);
    if (parent != 0) tag(span, 4, SIZED).varint(Long.BYTES).u64(parent);
    tag(field(span, 5, name), 6, VARINT).varint(kind);
  }

  /** Protobuf's fixed numbers are little-endian. */
  private void end(long startNanos, long endNanos) {
    tag(span, 7, FIXED_64).u64(Long.reverseBytes(startNanos));
    tag(span, 8, FIXED_64).u64(Long.reverseBytes(endNanos));
    field(spans, 2, span.toByteArray());
  }

  private static byte[] attribute(String key, String value) {
    return field(field(new ByteWriter(), 1, utf8(key)), 2, message(1, utf8(value))).toByteArray();
  }

  /** A message of one field. */
  private static byte[] message(int number, byte[] content) {
    return field(new ByteWriter(), number, content).toByteArray();
  }

  private static ByteWriter field(ByteWriter out, int number, byte[] content) {
    return tag(out, number, SIZED).sized(content);
  }

  private static ByteWriter tag(ByteWriter out, int number, int wireType) { return out.varint(number << 3 | wireType); }

  private static byte[] utf8(String text) { return text.getBytes(StandardCharsets.UTF_8); }
}
