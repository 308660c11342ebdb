package io.vertikv.search.pipeline;

import java.util.BitSet;

/**
 * The slots of the rows in a store's part.
 *
 * @param deciding of a row without its fields: those that decide whether the row is on the page
 * @param all      of a row with its fields
 */
record SentSlots(BitSet deciding, BitSet all) {}
