package io.vertikv.tools.backup;

import io.vertikv.transfer.partial.MergeTally;
import io.vertikv.txn.ordered.SqlRange;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code restore} that choose a part of a backup, and say where it goes. Null or empty: not given. */
final class PartOptions {
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|\\\\)");

  @Option(names = "--match", paramLabel = "PATTERN",
      description = "Only Redis keys that match, as with SCAN. May be given several times.")
  List<String> patterns = List.of();

  @Option(names = "--db", split = ",", paramLabel = "N", description = "Only Redis keys of these databases.")
  List<Integer> databases = List.of();

  @Option(names = "--raw-prefix", paramLabel = "PREFIX",
      description = "Only raw keys that begin so. \\xNN stands for a byte.")
  String rawPrefix;

  @Option(names = "--table", paramLabel = "[SCHEMA.]NAME",
      description = "Only this SQL table, with its indexes, constraints and sequences.")
  String table;

  @Option(names = "--to-db", paramLabel = "N", description = "Put the keys of the one --db into this database.")
  Integer toDatabase;

  @Option(names = "--add-prefix", paramLabel = "PREFIX", description = "Put this before the name of each restored key.")
  String addedPrefix;

  @Option(names = "--to-table", paramLabel = "[SCHEMA.]NAME", description = "Give the table this name.")
  String toTable;

  @Option(names = "--overwrite", description = "Replace the chosen keys, or the table, if they exist.")
  boolean overwrites;

  @Option(names = "--keep-existing", description = "Keys that exist stay as by default, but do not count as left out.")
  boolean keepsExisting;

  @Option(names = "--scratch-folder", paramLabel = "FOLDER",
      description = "Where the chosen part is replayed, not encrypted. "
          + "Default: the temporary folder, or /var/tmp if that is in memory.")
  Path scratchFolder;

  private boolean choosesRedisKeys() { return !patterns.isEmpty() || !databases.isEmpty(); }

  boolean choosesPart() { return choosesRedisKeys() || rawPrefix != null || table != null; }

  /** @throws IllegalArgumentException an option would have no effect, or is probably a mistake */
  void check() {
    boolean keys = choosesRedisKeys() || rawPrefix != null;
    refuse((keys && table != null) || (choosesRedisKeys() && rawPrefix != null),
        "restore Redis keys (--match, --db), raw keys (--raw-prefix) and a table (--table) in separate runs");
    refuse(!choosesPart() && (overwrites || scratchFolder != null),
        "--overwrite and --scratch-folder need --match, --db, --raw-prefix or --table");
    refuse(!keys && (keepsExisting || addedPrefix != null),
        "--keep-existing and --add-prefix need --match, --db or --raw-prefix");
    refuse(overwrites && keepsExisting, "--overwrite and --keep-existing exclude each other");
    refuse(toTable != null && table == null, "--to-table needs --table");
    refuse(toDatabase != null && databases.size() != 1, "--to-db needs exactly one --db");
    refuse(Stream.concat(databases.stream(), Stream.ofNullable(toDatabase)).anyMatch(db -> db < 0),
        "the number of a database must not be negative");
    // A shell's variable that is not set gives these.
    refuse("".equals(addedPrefix), "--add-prefix is empty");
    refuse(overwrites && "".equals(rawPrefix), "--overwrite with an empty --raw-prefix would replace all raw keys");
    refuse(rawPrefix != null && SqlRange.contains(bytes(rawPrefix)), "--raw-prefix names keys of SQL; see --table");
    refuse(scratchFolder != null && !Files.isDirectory(scratchFolder),
        "--scratch-folder " + scratchFolder + " is no folder");
  }

  private static void refuse(boolean wrong, String why) {
    if (wrong) throw new IllegalArgumentException(why);
  }

  MergeTally.IfExists ifExists() {
    if (overwrites) return MergeTally.IfExists.OVERWRITE;
    return keepsExisting ? MergeTally.IfExists.KEEP : MergeTally.IfExists.REPORT;
  }

  /** UTF-8, with the escapes for a byte and for a backslash. */
  static byte[] bytes(String prefix) {
    return ESCAPE.matcher(new String(prefix.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
        .replaceAll(escape -> Matcher.quoteReplacement(
            escape.group(1) == null ? "\\" : Character.toString(HexFormat.fromHexDigits(escape.group(1)))))
        .getBytes(StandardCharsets.ISO_8859_1);
  }
}
