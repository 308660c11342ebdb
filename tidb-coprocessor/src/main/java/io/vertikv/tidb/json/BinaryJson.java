package io.vertikv.tidb.json;

import io.vertikv.store.bytes.Bytes;

/** A JSON value. */
public record BinaryJson(Bytes bytes) {}
