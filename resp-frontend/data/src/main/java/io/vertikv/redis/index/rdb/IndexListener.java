package io.vertikv.redis.index.rdb;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.rdb.ModuleId;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbReader;

/** A listener that also hears the file's search indexes, as {@link CatalogCommands} or as losses. */
public interface IndexListener extends RdbReader.Listener {
  @Override
  default void moduleData(ModuleId id, ModuleInput items) {
    boolean ofIndexes = id.name().equals(RdbIndexForm.NAME);
    if (ofIndexes && id.version() >= RdbIndexForm.OLDEST && id.version() <= RdbIndexForm.NEWEST) {
      RdbIndexReader.read(id.version(), items, this);
    } else if (!ofIndexes && !id.name().equals(RdbIndexForm.DICTIONARIES)) {
      RdbReader.Listener.super.moduleData(id, items);
    } else if (!items.skipRest()) {
      lost(ofIndexes
          ? "the search indexes, whose form has the unknown version " + id.version()
          : "the dictionaries of FT.DICTADD");
    }
  }

  @Override
  default void field(String name, byte[] value) {
    if (name.equals(RdbIndexForm.OWN_FIELD)) command(RdbIndexReader.ofOwnField(value));
    else RdbReader.Listener.super.field(name, value);
  }
}
