package io.vertikv.sql.table;

import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.text.Backslashes;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.type.ListText;
import io.vertikv.sql.type.TextForm;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads the rows of COPY FROM, as text or CSV. */
final class CopyReader implements CopyRows {
  private final CopyLineReader lines;
  private final CopyFormat format;
  private final List<ColumnDefinition> columns;
  private final ZoneId zone;

  CopyReader(CopyBytes bytes, CopyFormat format, List<ColumnDefinition> columns, ZoneId zone) {
    lines = new CopyLineReader(bytes, format);
    this.format = format;
    this.columns = columns;
    this.zone = zone;
  }

  @Override
  public long line() { return lines.number(); }

  @Override
  public Object[] next() {
    if (lines.number() == 0 && format.header() != CopyFormat.Header.NONE) {
      String header = Objects.requireNonNullElse(lines.next(), "");
      if (format.header() == CopyFormat.Header.MATCH) requireNames(fields(header));
    }
    String line = lines.next();
    if (line == null) return null;
    List<String> fields = fields(line);
    if (fields.size() > columns.size()) throw CopyBytes.malformed("extra data after last expected column");
    Object[] values = new Object[columns.size()];
    for (int i = 0; i < values.length; i++) {
      ColumnDefinition column = columns.get(i);
      if (i == fields.size())
        throw CopyBytes.malformed(
            "missing data for column \"" + column.name() + "\"" + (line.isEmpty() ? "\nThe line is empty." : ""));
      String text = forced(fields.get(i), column.name());
      if (text != null) values[i] = TextForm.read(column.type(), text, zone);
    }
    return values;
  }

  private void requireNames(List<String> header) {
    if (header.size() != columns.size())
      throw CopyBytes
          .malformed("wrong number of fields in header line: got " + header.size() + ", expected " + columns.size());
    for (int i = 0; i < header.size(); i++)
      if (!columns.get(i).name().equals(header.get(i)))
        throw CopyBytes.malformed("column name mismatch in header line field " + (i + 1) + ": got "
            + (header.get(i) == null ? "null value" : "\"" + header.get(i) + "\"") + ", expected \""
            + columns.get(i).name() + "\"");
  }

  /** Applies FORCE_NOT_NULL and FORCE_NULL. */
  private String forced(String field, String column) {
    if (field == null) return format.forced().notNull().contains(column) ? format.nullText() : null;
    return field.equals(format.nullText()) && format.forced().toNull().contains(column) ? null : field;
  }

  private List<String> fields(String line) {
    if (columns.isEmpty() && line.isEmpty()) return List.of();
    return format.isCsv() ? csvFields(line) : textFields(line);
  }

  private List<String> textFields(String text) {
    List<String> fields = new ArrayList<>();
    for (int start = 0, end = 0; start <= text.length(); start = ++end) {
      while (end < text.length() && text.charAt(end) != format.delimiter()) end += text.charAt(end) == '\\' ? 2 : 1;
      String field = text.substring(start, Math.min(end, text.length()));
      ListText.allow(fields.size());
      fields.add(field.equals(format.nullText()) ? null : Backslashes.resolve(field, false));
    }
    return fields;
  }

  private List<String> csvFields(String text) {
    List<String> fields = new ArrayList<>();
    StringBuilder field = new StringBuilder();
    boolean quoted = false;
    boolean inQuotes = false;
    for (int i = 0; i <= text.length(); i++) {
      if (inQuotes && i == text.length()) throw CopyBytes.malformed("unterminated CSV quoted field");
      char next = i < text.length() ? text.charAt(i) : format.delimiter();
      char after = i + 1 < text.length() ? text.charAt(i + 1) : 0;
      if (inQuotes && next == format.escape() && (after == format.quote() || after == format.escape()))
        field.append(text.charAt(++i));
      else if (next == format.quote()) {
        inQuotes = !inQuotes;
        quoted = true;
      } else if (inQuotes || next != format.delimiter()) field.append(next);
      else {
        ListText.allow(fields.size());
        fields.add(!quoted && format.nullText().contentEquals(field) ? null : field.toString());
        field.setLength(0);
        quoted = false;
      }
    }
    return fields;
  }
}
