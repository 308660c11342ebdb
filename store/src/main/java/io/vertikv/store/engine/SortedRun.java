package io.vertikv.store.engine;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;

/**
 * A part of an {@link EngineBatch} that may enter the engine as a table file ({@link TableIngestion}). It consists of puts into
 * one family with ascending keys, and no earlier change of the batch touches its range.
 *
 * @param family        {@link Family#WRITE} or {@link Family#HISTORY}
 * @param fromSizeBytes the batch's {@link EngineBatch#sizeBytes} before the first put
 * @param toSizeBytes   the same after the last put
 * @param range         begins with the first key, and has an end behind the last key
 * @param stamp         for {@link Family#WRITE}: the first value begins with these bytes, and no other value of that key ever does.
 *                      Empty for {@link Family#HISTORY}, where a key has only one value
 */
public record SortedRun(Family family, int fromSizeBytes, int toSizeBytes, int count, KeyRange range, Bytes stamp) {}
