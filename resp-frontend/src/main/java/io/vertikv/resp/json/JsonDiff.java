package io.vertikv.resp.json;

import io.vertikv.resp.json.value.CanonicalText;
import io.vertikv.resp.json.value.JsonWork;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.KeyChange;
import io.vertikv.resp.type.Slice;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The commands for a {@link KeyChange} that leaves a document. A small or replaced document is sent whole. Of a large one that was changed in place,
 * only the innermost value with all the changes is sent, or only the child that was added at its end.
 */
final class JsonDiff {
  /** Each level scans its value once more, and a commit cannot move to a worker. */
  private static final int SCANNED_BYTES_MAX = 32 << 20;
  private static final int NAME_BYTES_MAX = 256;

  private final KeyChange change;
  private final byte[] before;
  private final byte[] after;
  /** The first position where the texts differ; -1: none. */
  private final int first;
  private final int growth;
  private int scannedBytes;

  private JsonDiff(KeyChange change, byte[] before, byte[] after) {
    this.change = change;
    this.before = before;
    this.after = after;
    first = Arrays.mismatch(before, after);
    growth = after.length - before.length;
  }

  static void describe(KeyChange change) {
    change.removeUnlessContinued();
    if (!change.hasSameParts()) {
      change.emit("JSON.SET", change.key().name(), "$", text(change, change.is(), change.after()));
    } else if (!change.elements().isEmpty()) {
      byte[] after = text(change, change.is(), change.after()).array();
      JsonDiff diff = new JsonDiff(change, text(change, change.was(), change.before()).array(), after);
      if (diff.first >= 0) diff.emit("$", 0, after.length);
    }
    change.emitExpiry();
  }

  private static Slice text(KeyChange change, Tx tx, Header header) {
    return JsonDocument.read(tx, change.key(), header, JsonWork.of(tx.execution()));
  }

  /** The range is a value of the new text that has taken the place of one old value; all else is unchanged. */
  private void emit(String path, int start, int end) {
    scannedBytes += end - start;
    boolean sameContainer = first > start && CanonicalText.opens(after[start]);
    if (scannedBytes > SCANNED_BYTES_MAX || !sameContainer || !emitChild(path, start, end))
      emit("JSON.SET", path, start, end);
  }

  /** False if the change is not confined to one child that a path can name. */
  private boolean emitChild(String path, int start, int end) {
    boolean isArray = after[start] == '[';
    boolean appended = first == end - growth - 1;
    for (int at = start + 1, index = 0; at < end - 1; index++) {
      int from = isArray ? at : CanonicalText.end(after, at) + 1;
      int to = CanonicalText.end(after, from);
      if (to > first || (to == first && !appended)) {
        String step = isArray ? Integer.toString(index) : plainName(at, from - 1);
        if (step == null) return false;
        String childPath = path + "[" + step + "]";
        if (appended && at >= first) {
          if (to < end - 1) return false;
          emit(isArray ? "JSON.ARRAPPEND" : "JSON.SET", isArray ? path : childPath, from, to);
        } else {
          if (from > first || !isRestUnchanged(CanonicalText.end(before, from), to)) return false;
          emit(childPath, from, to);
        }
        return true;
      }
      at = to + 1;
    }
    return false;
  }

  private boolean isRestUnchanged(int beforeFrom, int afterFrom) {
    return Arrays.equals(before, beforeFrom, before.length, after, afterFrom, after.length);
  }

  /** The name with its quotes; null if a path would spell it differently, or if it is long. */
  private String plainName(int start, int end) {
    if (end - start > NAME_BYTES_MAX) return null;
    String name = new String(after, start, end - start, StandardCharsets.UTF_8);
    return name.contains("\\") || name.startsWith("\" ") ? null : name;
  }

  private void emit(String command, String path, int start, int end) {
    change.emit(command, change.key().name(), path.getBytes(StandardCharsets.UTF_8),
        new Slice(after, start, end - start));
  }
}
