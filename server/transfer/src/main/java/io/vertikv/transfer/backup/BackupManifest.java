package io.vertikv.transfer.backup;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a {@link BackupSet} holds.
 *
 * @param source a set of changes names neither the cluster nor its limit
 * @param parts in the order in which they are restored
 * @param catchUp of a full backup: the commits after its snapshot, up to {@code untilTs}; see {@link SnapshotCatchUp}
 * @param users lines of ACL LIST
 */
public record BackupManifest(String id, long untilTs, Source source, List<Part> parts, List<Part> catchUp,
    List<String> users,
    ClusterSettings settings) {
  /** @param name in the set's folder. @param count keys of a snapshot, else commands */
  public record Part(String name, long bytes, long count, String sha256) {
    /** For the records and messages of a job: {@code count varint | (name sized | bytes varint | count varint | SHA-256 sized)*}. */
    public static void writeList(List<Part> parts, ByteWriter out) {
      out.varint(parts.size());
      for (Part part : parts)
        out.text(part.name).varint(part.bytes).varint(part.count).sized(HexFormat.of().parseHex(part.sha256));
    }

    public static List<Part> readList(ByteReader in) {
      return in.list(in.count(),
          _ -> new Part(in.text(), in.varint(), in.varint(), HexFormat.of().formatHex(in.sized())));
    }
  }

  /**
   * The cluster that was backed up. This is outside of the checksum, so that older programs, which ignore it, accept the manifest.
   *
   * @param cluster the name of its {@link BackupHistory}; empty: not known
   * @param wordBytesMax the longest argument that a restore may send to it; 0: not known
   * @param timeline of the set's end
   * @param incomplete the times within a set of changes that must not be restored
   */
  public record Source(String cluster, long wordBytesMax, String timeline, List<IncompleteSpans.Span> incomplete,
      SetOrigin origin) {
    public static final Source UNKNOWN = new Source("", 0, TimelinePosition.UNKNOWN, List.of());

    /** As releases up to 1.1.0 have written it. */
    public Source(String cluster, long wordBytesMax, String timeline, List<IncompleteSpans.Span> incomplete) {
      this(cluster, wordBytesMax, timeline, incomplete, SetOrigin.UNKNOWN);
    }

    static Source ofChanges(String timeline, List<IncompleteSpans.Span> incomplete, CopyState state) {
      return new Source("", 0, timeline, incomplete, SetOrigin.of(SetOrigin.Fork.NONE, state));
    }
  }

  /** Has settings or a catch-up. A program that knows only version 1 would leave those out. */
  private static final int VERSION = 2;

  TimelinePosition end() { return new TimelinePosition(untilTs, source.timeline); }

  long count() { return parts.stream().mapToLong(Part::count).sum(); }

  public long bytes() { return files().stream().mapToLong(Part::bytes).sum(); }

  public List<Part> files() { return Stream.concat(parts.stream(), catchUp.stream()).toList(); }

  private int version() { return catchUp.isEmpty() && settings.equals(ClusterSettings.NONE) ? 1 : VERSION; }

  public void writeTo(BackupStorage storage) throws IOException {
    JsonObject json = new JsonObject().put("version", version()).put("id", id).put("until", untilTs)
        .put("time", BackupSet.time(untilTs).toString())
        .put("parts", json(parts)).put("users", new JsonArray(users)).put("sha256", checksum());
    if (version() == VERSION) json.put("catchUp", json(catchUp)).put("settings", settings.toJson());
    if (!source.cluster.isEmpty()) json.put("cluster", source.cluster);
    if (source.wordBytesMax > 0) json.put("bulkLength", source.wordBytesMax);
    if (!source.timeline.equals(TimelinePosition.UNKNOWN)) json.put("timeline", source.timeline);
    if (!source.incomplete.isEmpty()) json.put("incomplete", IncompleteSpans.text(source.incomplete));
    source.origin.writeTo(json);
    storage.put(BackupSet.manifestName(id, untilTs), json.encodePrettily().getBytes(StandardCharsets.UTF_8));
  }

  private static JsonArray json(List<Part> parts) {
    JsonArray files = new JsonArray();
    for (Part part : parts)
      files.add(JsonObject.of("name", part.name, "bytes", part.bytes, "count", part.count, "sha256", part.sha256));
    return files;
  }

  /** Of what it says, not of its text: that may be saved again by an editor. */
  String checksum() {
    List<Object> said = new ArrayList<>(List.of(id, untilTs));
    files().forEach(part -> Collections.addAll(said, part.name, part.bytes, part.count, part.sha256));
    said.addAll(users);
    if (version() == VERSION) Collections.addAll(said, catchUp.size(), settings.toJson().encode());
    return Digest.SHA_256
        .hex(said.stream().map(Object::toString).collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8));
  }

  /** @throws DamagedBackup it is damaged, lacks a part, or is of a later version */
  public static BackupManifest of(BackupSet set, BackupStorage storage) throws IOException {
    BackupManifest manifest = read(set, storage);
    for (Part part : manifest.files())
      if (!set.files().contains(set.id() + "/" + part.name))
        throw new DamagedBackup(set.id() + "/" + part.name + " is missing");
    return manifest;
  }

  /** The file may have been deleted since the listing, as by a prune. */
  private static byte[] get(String name, BackupStorage storage) throws IOException {
    try {
      return storage.get(name);
    } catch (IOException failure) {
      if (failure instanceof StorageOutage || Thread.currentThread().isInterrupted()) throw failure;
      if (storage.list().containsKey(name)) throw failure;
      throw new DamagedBackup(name + " was deleted while the backups were read", failure);
    }
  }

  private static BackupManifest read(BackupSet set, BackupStorage storage) throws IOException {
    String name = BackupSet.manifestName(set.id(), set.untilTs());
    String text = new String(get(name, storage), StandardCharsets.UTF_8).replace("\ufeff", "");
    try {
      JsonObject json = new JsonObject(text);
      if (Objects.requireNonNullElse(json.getInteger("version"), 0) > VERSION)
        throw new DamagedBackup(name + " was written by a later version of VertiKV");
      withoutNulls(json);
      BackupManifest manifest = new BackupManifest(set.id(), set.untilTs(),
          new Source(json.getString("cluster", ""), json.getLong("bulkLength", 0L),
              json.getString("timeline", TimelinePosition.UNKNOWN),
              IncompleteSpans.parse(json.getString("incomplete", "")), SetOrigin.readFrom(json)),
          parts(json, "parts"),
          parts(json, "catchUp"), json.getJsonArray("users", new JsonArray()).stream().map(String::valueOf).toList(),
          ClusterSettings.fromJson(json.getJsonObject("settings", new JsonObject())));
      if (!manifest.checksum().equals(json.getString("sha256")))
        throw new DamagedBackup(name + " is damaged: its checksum is wrong");
      return manifest;
    } catch (DecodeException | ClassCastException malformed) {
      throw new DamagedBackup(name + " is damaged: it is no manifest", malformed);
    }
  }

  /** No manifest is written with a null, and the getters of {@link JsonObject} would return it instead of their default. */
  private static JsonObject withoutNulls(Object json) {
    if (json instanceof JsonObject object && !object.getMap().containsValue(null)) return object;
    throw new DecodeException("an object without nulls was expected");
  }

  /** What is known of a complete set, also if it is damaged or has just been pruned. Other code reports that. */
  static Source sourceOf(BackupSet set, BackupStorage storage) throws IOException {
    try {
      return read(set, storage).source;
    } catch (DamagedBackup unknown) {
      return Source.UNKNOWN;
    }
  }

  private static List<Part> parts(JsonObject json, String name) {
    return json.getJsonArray(name, new JsonArray()).stream().map(BackupManifest::withoutNulls)
        .map(part -> new Part(part.getString("name", ""), part.getLong("bytes", 0L), part.getLong("count", 0L),
            part.getString("sha256", "")))
        .toList();
  }

  /** Reads and checks each part. */
  public void read(BackupStorage storage, PastReader.Sink each) throws IOException {
    read(parts, storage, each);
  }

  void readCatchUp(BackupStorage storage, PastReader.Sink each) throws IOException { read(catchUp, storage, each); }

  void read(List<Part> files, BackupStorage storage, PastReader.Sink each) throws IOException {
    for (Part part : files) {
      byte[] content = get(id + "/" + part.name, storage);
      if (!Digest.SHA_256.hex(content).equals(part.sha256))
        throw new DamagedBackup(id + "/" + part.name + " is damaged: its checksum is wrong");
      PartFile.read(id + "/" + part.name, content, each);
    }
  }
}
