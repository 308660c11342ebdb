package io.vertikv.tools.ctl;

import io.vertikv.transfer.copy.ExtraData;
import java.util.Iterator;
import picocli.CommandLine;

/** The values of the option {@code --leave-out}. */
public final class ExtraDataWords implements Iterable<String>, CommandLine.ITypeConverter<ExtraData> {
  @Override
  public Iterator<String> iterator() { return ExtraData.ALL.stream().map(ExtraData::toString).iterator(); }

  @Override
  public ExtraData convert(String word) {
    try {
      return ExtraData.named(word);
    } catch (IllegalArgumentException unknown) {
      throw new CommandLine.TypeConversionException(unknown.getMessage());
    }
  }
}
