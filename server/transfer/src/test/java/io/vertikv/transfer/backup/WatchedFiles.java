package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.CopyJob;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A storage in memory. Like a bucket, it lists files of any name. For one thread. */
public final class WatchedFiles implements BackupStorage {
  private final NavigableMap<String, byte[]> files = new TreeMap<>();
  private final List<String> accesses = new ArrayList<>();
  private final Map<String, CopyJob.Body> actions = new TreeMap<>();

  /** The action runs before each access that begins with this text: "put", "get" or "delete", a space, and a name. */
  public void before(String access, CopyJob.Body action) {
    actions.put(access, action);
  }

  /** How many accesses so far begin with this text. */
  public long count(String access) {
    return accesses.stream().filter(each -> each.startsWith(access)).count();
  }

  private void note(String access) throws IOException {
    accesses.add(access);
    for (Map.Entry<String, CopyJob.Body> action : actions.entrySet())
      if (access.startsWith(action.getKey())) action.getValue().run();
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    note("put " + name);
    files.put(name, content);
  }

  @Override
  public byte[] get(String name) throws IOException {
    note("get " + name);
    if (!files.containsKey(name)) throw new NoSuchFileException(name);
    return files.get(name);
  }

  @Override
  public NavigableMap<String, Long> list() {
    NavigableMap<String, Long> sizes = new TreeMap<>();
    files.forEach((name, content) -> sizes.put(name, (long) content.length));
    return sizes;
  }

  @Override
  public void delete(String name) throws IOException {
    note("delete " + name);
    files.remove(name);
  }

  @Override
  public void close() {}
}
