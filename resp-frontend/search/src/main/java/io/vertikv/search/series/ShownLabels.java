package io.vertikv.search.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.SeriesArgs;
import io.vertikv.search.text.Letters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * WITHLABELS or SELECTED_LABELS. As in Redis, a selected name ignores case, and ends at its first zero byte.
 *
 * @param selected empty unless labels are selected
 */
record ShownLabels(boolean isAll, List<byte[]> selected) {
  static final ShownLabels NONE = new ShownLabels(false, List.of());

  private static final int SELECTED_MAX = 50;
  private static final List<String> AFTER_SELECTION = List.of("AGGREGATION", "LIMIT", "GROUPBY", "REDUCE", "FILTER",
      "FILTER_BY_VALUE", "FILTER_BY_TS", "COUNT");

  static ShownLabels of(Args args) {
    boolean isAll = SeriesArgs.find(args, 1, "WITHLABELS") > 0;
    int selection = SeriesArgs.find(args, 1, "SELECTED_LABELS");
    if (selection < 0) return new ShownLabels(isAll, List.of());
    if (isAll) throw SeriesArgs.error("cannot accept WITHLABELS and SELECT_LABELS together");
    List<byte[]> names = IntStream.range(selection + 1, args.count())
        .takeWhile(at -> AFTER_SELECTION.stream().noneMatch(word -> args.is(at, word))).limit(SELECTED_MAX + 1)
        .mapToObj(at -> beforeZero(args.bytes(at))).toList();
    if (names.size() > SELECTED_MAX) throw SeriesArgs.error("reached max size for SELECT_LABELS");
    if (names.isEmpty()) throw SeriesArgs.error("SELECT_LABELS should have at least 1 parameter");
    return new ShownLabels(false, names);
  }

  static byte[] beforeZero(byte[] text) { return Arrays.copyOf(text, Letters.endOf(text)); }

  /** The labels of a series that {@link #reply} may show. */
  List<Label> needed(List<Label> labels) {
    return isAll
        ? labels
        : labels.stream().filter(label -> selected.stream().anyMatch(name -> isNamed(label, name))).toList();
  }

  RespReply reply(List<Label> labels) {
    if (isAll) return Label.reply(labels);
    List<RespReply> flat = new ArrayList<>();
    for (byte[] name : selected) {
      Label found = labels.stream().filter(label -> isNamed(label, name)).findFirst().orElse(null);
      flat.add(RespReply.bulk(found == null ? name : found.name().toByteArray()));
      flat.add(found == null ? RespReply.NIL : RespReply.bulk(found.value().toByteArray()));
    }
    return new RespReply.Rows(flat);
  }

  private static boolean isNamed(Label label, byte[] name) {
    byte[] own = label.name().array();
    int at = label.name().offset();
    int length = label.name().length();
    if (length < name.length || (length > name.length && own[at + name.length] != 0)) return false;
    for (int i = 0; i < name.length; i++) if (lower(own[at + i]) != lower(name[i])) return false;
    return true;
  }

  private static int lower(byte letter) { return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter; }
}
