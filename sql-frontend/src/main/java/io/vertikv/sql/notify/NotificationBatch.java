package io.vertikv.sql.notify;

import io.vertikv.client.tuple.Tuple;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Notifications of one transaction that are stored as one value: the tuple (1, process id, serial, (channel, payload)*).
 *
 * @param serial differs between all batches of a session, so a key that is used again never has the same value
 */
public record NotificationBatch(int processId, long serial, List<Notification> notifications) {
  private static final long FORMAT = 1;
  private static final int HEAD_FIELDS = 3;

  Buffer encode() {
    List<Object> fields = new ArrayList<>(List.of(FORMAT, (long) processId, serial));
    for (Notification each : notifications) Collections.addAll(fields, each.channel(), each.payload());
    return Tuple.packed(fields.toArray());
  }

  /** @throws IllegalArgumentException if the value is no batch */
  static NotificationBatch decode(Buffer value) {
    Tuple fields = Tuple.unpack(value);
    if (fields.size() < HEAD_FIELDS || (fields.size() - HEAD_FIELDS) % 2 != 0 || !fields.get(0).equals(FORMAT))
      throw new IllegalArgumentException("a stored notification has an unknown format");
    List<Notification> notifications = new ArrayList<>();
    for (int i = HEAD_FIELDS; i < fields.size(); i += 2)
      notifications.add(new Notification(fields.getString(i), fields.getString(i + 1)));
    return new NotificationBatch((int) fields.getLong(1), fields.getLong(2), notifications);
  }

  long heapBytes() { return notifications.stream().mapToLong(Notification::heapBytes).sum(); }
}
