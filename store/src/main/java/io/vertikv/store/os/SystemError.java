package io.vertikv.store.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** An error of the operating system for which Java and Netty have no type. Their messages contain the C library's text, which Linux translates. */
public enum SystemError {
  IO(5, "Input/output error"),
  PERMISSION_DENIED(13, "Permission denied"),
  TOO_MANY_FILES(24, "Too many open files"),
  NO_SPACE(28, "No space left on device"),
  READ_ONLY(30, "Read-only file system"),
  BROKEN_PIPE(32, "Broken pipe"),
  ADDRESS_IN_USE(98, "in use"),
  NO_SUCH_ADDRESS(99, "assign requested address"),
  CONNECTION_RESET(104, "Connection reset"),
  CONNECTION_REFUSED(111, "Connection refused"),
  QUOTA_EXCEEDED(122, "quota exceeded");

  private static final int TEXT_BYTES_MAX = 1024;
  /** Null on other systems than Linux, whose numbers differ. */
  private static final CFunction STRERROR = System.getProperty("os.name").equals("Linux")
      ? CFunction.find("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT))
      : null;

  private final int number;
  private final String english;

  /** @param english the part of the text that all C libraries have */
  SystemError(int number, String english) {
    this.number = number;
    this.english = english;
  }

  public String english() { return english; }

  /** @param message may be null */
  public boolean isIn(String message) {
    if (message == null) return false;
    if (message.contains(english)) return true;
    if (STRERROR == null) return false;
    byte[] text = translated();
    // The JDK decodes the text by the locale, and Netty as UTF-8.
    Charset ofLocale = Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
    return message.contains(new String(text, ofLocale)) || message.contains(new String(text, StandardCharsets.UTF_8));
  }

  @SuppressWarnings("restricted")
  private byte[] translated() {
    MemorySegment text = ((MemorySegment) STRERROR.call(number)).reinterpret(TEXT_BYTES_MAX);
    int length = 0;
    while (text.get(JAVA_BYTE, length) != 0) length++;
    return text.asSlice(0, length).toArray(JAVA_BYTE);
  }
}
