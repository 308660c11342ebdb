package io.vertikv.resp.rdb;

import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.stream.StreamId;
import io.vertikv.resp.type.stream.StreamValue;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A value of several {@link KeyPart}s on its way into an RDB file. There its counts come first, so the parts wait in a file of their own until the last
 * one is there. Blocks.
 */
final class LargeValue implements Closeable {
  /** Takes what is made of the parts. */
  interface Sink {
    void write(byte[] bytes) throws IOException;
  }

  private final Path file;
  private final boolean forValkey;
  private final DataOutputStream parked;
  private long parts;
  private int code;
  private long count;
  private long nodes;
  private long leastMillis = Long.MAX_VALUE;
  private StreamId firstId;
  private StreamValue position;
  private final Map<Slice, StreamValue.Group> groups = new LinkedHashMap<>();

  LargeValue(Path file, RdbDialect dialect) throws IOException {
    forValkey = dialect == RdbDialect.VALKEY9;
    this.file = file;
    parked = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  void add(byte[] payload) throws IOException {
    parked.writeInt(payload.length);
    parked.write(payload);
    parts++;
    code = payload[0];
    count += switch (decode(payload)) {
      case RdbValue.Text(byte[] bytes) -> bytes.length;
      case RdbValue.ListOf(List<byte[]> elements) -> elements.size();
      case RdbValue.SetOf(List<byte[]> members) -> members.size();
      case RdbValue.SortedSet(List<RdbValue.Scored> members) -> members.size();
      case RdbValue.Hash(List<byte[]> flat) -> flat.size() / 2;
      case RdbValue.ExpiringHash(List<byte[]> _, List<Long> times) -> {
        for (long millis : times) if (millis != 0) leastMillis = Math.min(leastMillis, millis);
        yield times.size();
      }
      case RdbValue.StreamOf(StreamValue stream) -> add(stream);
    };
  }

  private static RdbValue decode(byte[] payload) { return RdbPayload.decode(payload, Integer.MAX_VALUE); }

  private int add(StreamValue stream) {
    position = stream;
    nodes += RdbStreamEncoder.nodeCount(stream.entries());
    if (firstId == null && !stream.entries().isEmpty()) firstId = stream.entries().getFirst().id();
    for (StreamValue.Group group : stream.groups())
      groups.computeIfAbsent(Slice.of(group.name()), _ -> new StreamValue.Group(group.name(), group.lastId(),
          group.entriesRead(), new ArrayList<>(), group.consumers())).pending().addAll(group.pending());
    return stream.entries().size();
  }

  private boolean fieldsExpire() { return leastMillis != Long.MAX_VALUE; }

  /** Its type in the file. */
  int code() {
    return !fieldsExpire() ? code : forValkey ? RdbDecoder.VALKEY_HASH_WITH_TIMES : RdbDecoder.HASH_WITH_TIMES;
  }

  /** What follows the key. */
  void writeTo(Sink sink) throws IOException {
    parked.flush();
    RdbEncoder out = new RdbEncoder();
    if (fieldsExpire() && !forValkey) out.millis(leastMillis);
    out.length(position == null ? count : nodes);
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (long left = parts; left > 0; left--) {
        elements(decode(in.readNBytes(in.readInt())), out);
        sink.write(out.take());
      }
    }
    if (position == null) return;
    new RdbStreamEncoder(out)
        .end(new StreamValue(List.of(), position.lastId(), position.maxDeletedId(), position.entriesAdded(),
            List.copyOf(groups.values())), count, firstId == null ? StreamId.MIN : firstId);
    sink.write(out.take());
  }

  private void elements(RdbValue part, RdbEncoder out) {
    switch (part) {
      case RdbValue.Text(byte[] bytes) -> out.raw(bytes);
      case RdbValue.ListOf(List<byte[]> elements) -> elements.forEach(out::string);
      case RdbValue.SetOf(List<byte[]> members) -> members.forEach(out::string);
      case RdbValue.SortedSet(List<RdbValue.Scored> members) -> out.members(members);
      case RdbValue.Hash(List<byte[]> flat) when fieldsExpire() ->
        fields(flat, Collections.nCopies(flat.size() / 2, 0L), out);
      case RdbValue.Hash(List<byte[]> flat) -> flat.forEach(out::string);
      case RdbValue.ExpiringHash(List<byte[]> flat, List<Long> times) -> fields(flat, times, out);
      case RdbValue.StreamOf(StreamValue stream) -> new RdbStreamEncoder(out).entries(stream.entries());
    }
  }

  private void fields(List<byte[]> flat, List<Long> times, RdbEncoder out) {
    if (forValkey) out.fieldsOfValkey(flat, times);
    else out.fields(flat, times, leastMillis);
  }

  @Override
  public void close() throws IOException {
    parked.close();
    Files.delete(file);
  }
}
