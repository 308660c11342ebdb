package io.vertikv.tools.backup;

import io.vertikv.server.copy.PastReader;
import io.vertikv.store.bytes.Digest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a {@link BackupSet} holds.
 *
 * @param cluster the id of the cluster that a full backup was taken from; empty: it is not known, or this is a set of changes
 * @param parts in the order in which they are restored
 * @param users lines of ACL LIST
 */
record BackupManifest(String id, long untilTs, String cluster, List<Part> parts, List<String> users) {
  /** @param name in the set's folder. @param count keys of a full backup, else commands */
  record Part(String name, long bytes, long count, String sha256) {}

  private static final int VERSION = 1;

  long count() { return parts.stream().mapToLong(Part::count).sum(); }

  long bytes() { return parts.stream().mapToLong(Part::bytes).sum(); }

  void writeTo(BackupStorage storage) throws IOException {
    JsonArray files = new JsonArray();
    for (Part part : parts)
      files.add(new JsonObject().put("name", part.name).put("bytes", part.bytes).put("count", part.count).put("sha256",
          part.sha256));
    JsonObject json = new JsonObject().put("version", VERSION).put("id", id).put("until", untilTs)
        .put("time", BackupSet.time(untilTs).toString())
        .put("parts", files).put("users", new JsonArray(users)).put("sha256", checksum());
    if (!cluster.isEmpty()) json.put("cluster", cluster);
    storage.put(BackupSet.manifestName(id, untilTs), json.encodePrettily().getBytes(StandardCharsets.UTF_8));
  }

  /** Of what it says, not of its text: that may be saved again by an editor. Without the cluster, which older programs do not read. */
  private String checksum() {
    List<Object> said = new ArrayList<>(List.of(id, untilTs));
    for (Part part : parts) Collections.addAll(said, part.name, part.bytes, part.count, part.sha256);
    said.addAll(users);
    return Digest.SHA_256
        .hex(said.stream().map(Object::toString).collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8));
  }

  /** @throws DamagedBackup it is damaged, lacks a part, or is of a later version */
  static BackupManifest of(BackupSet set, BackupStorage storage) throws IOException {
    String name = BackupSet.manifestName(set.id(), set.untilTs());
    String text = new String(storage.get(name), StandardCharsets.UTF_8).replace("\ufeff", "");
    try {
      JsonObject json = new JsonObject(text);
      if (json.getInteger("version", 0) > VERSION)
        throw new DamagedBackup(name + " was written by a later version of VertiKV");
      List<Part> parts = json.getJsonArray("parts", new JsonArray()).stream().map(JsonObject.class::cast)
          .map(part -> new Part(
              part.getString("name", ""), part.getLong("bytes", 0L), part.getLong("count", 0L),
              part.getString("sha256", "")))
          .toList();
      BackupManifest manifest = new BackupManifest(set.id(), set.untilTs(), json.getString("cluster", ""), parts,
          json.getJsonArray("users", new JsonArray()).stream().map(String::valueOf).toList());
      if (!manifest.checksum().equals(json.getString("sha256")))
        throw new DamagedBackup(name + " is damaged: its checksum is wrong");
      for (Part part : parts)
        if (!set.files().contains(set.id() + "/" + part.name))
          throw new DamagedBackup(set.id() + "/" + part.name + " is missing");
      return manifest;
    } catch (DecodeException | ClassCastException malformed) {
      throw new DamagedBackup(name + " is damaged: it is no manifest", malformed);
    }
  }

  /** Reads and checks each part. */
  void read(BackupStorage storage, PastReader.Sink each) throws IOException {
    for (Part part : parts) {
      byte[] content = storage.get(id + "/" + part.name);
      if (!Digest.SHA_256.hex(content).equals(part.sha256))
        throw new DamagedBackup(id + "/" + part.name + " is damaged: its checksum is wrong");
      PartFile.read(content, each);
    }
  }
}
