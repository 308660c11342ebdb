package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Encrypts all files of another storage. There, a set's folder is {@code ID-key-KEYID}. So the listing, with which every command
 * begins, tells a wrong key from damage; and earlier releases, which ignore such folders, neither extend nor prune them.
 */
public final class EncryptedStorage implements BackupStorage {
  private static final String INFIX = "-key-";
  private static final Pattern FOLDER = Pattern.compile("(.+)" + INFIX + "(\\p{XDigit}{16})");

  private final BackupStorage stored;
  private final List<BackupKey> keys;
  /** By the ids of the sets in the last listing. */
  private volatile Map<String, BackupKey> listed = Map.of();

  /** @param keys the first encrypts new sets */
  public EncryptedStorage(BackupStorage stored, List<BackupKey> keys) {
    this.stored = stored;
    this.keys = List.copyOf(keys);
  }

  static boolean isFolder(String name) {
    Matcher parts = FOLDER.matcher(name);
    return parts.matches() && BackupSet.isId(parts.group(1));
  }

  private static String folderOf(String name) { return name.substring(0, Math.max(0, name.indexOf('/'))); }

  private BackupKey keyOf(String name) { return listed.getOrDefault(folderOf(name), keys.getFirst()); }

  private String storedName(String name) { return name.replaceFirst("/", INFIX + keyOf(name).id() + "/"); }

  @Override
  public void put(String name, byte[] content) throws IOException {
    stored.put(storedName(name), keyOf(name).encrypt(storedName(name), content));
  }

  @Override
  public byte[] get(String name) throws IOException {
    return keyOf(name).decrypt(storedName(name), stored.get(storedName(name)));
  }

  @Override
  public BackupStorage plain() { return stored; }

  /** @throws IOException also if a set is not encrypted, or is encrypted with an unknown key */
  @Override
  public NavigableMap<String, Long> list() throws IOException {
    NavigableMap<String, Long> files = new TreeMap<>();
    Map<String, BackupKey> found = new HashMap<>();
    for (Map.Entry<String, Long> file : stored.list().entrySet()) {
      String folder = folderOf(file.getKey());
      if (BackupSet.isId(folder))
        throw new IOException(folder + " in " + stored + " is not encrypted. "
            + "Encrypted backups need a folder or prefix without plain ones");
      Matcher parts = FOLDER.matcher(folder);
      if (!parts.matches() || !BackupSet.isId(parts.group(1))) continue;
      found.put(parts.group(1), withId(parts.group(2)));
      files.put(parts.group(1) + file.getKey().substring(folder.length()), file.getValue());
    }
    listed = found;
    return files;
  }

  private BackupKey withId(String id) throws IOException {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst()
        .orElseThrow(() -> new IOException("wrong key: " + stored + " has backups that are encrypted with the key " + id
            + ", and the key file has only " + keys.stream().map(BackupKey::id).collect(Collectors.joining(", "))));
  }

  /** For people: how many sets of the last listing need each key. */
  public List<String> usesOfKeys() {
    return IntStream.range(0, keys.size()).mapToObj(i -> "key " + (i + 1) + " (" + keys.get(i).id() + ") is needed by "
        + Collections.frequency(listed.values(), keys.get(i)) + " sets").toList();
  }

  @Override
  public void delete(String name) throws IOException { stored.delete(storedName(name)); }

  @Override
  public void close() throws IOException { stored.close(); }

  @Override
  public String toString() { return stored.toString(); }
}
