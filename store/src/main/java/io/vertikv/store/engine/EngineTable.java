package io.vertikv.store.engine;

import java.util.List;

/**
 * A file of an engine's data.
 *
 * @param place contains all of its keys
 */
public record EngineTable(String name, FamilyRange place, long sizeBytes) {
  public boolean overlaps(List<FamilyRange> parts) {
    return parts.stream().anyMatch(part -> part.family() == place.family() && part.range().overlaps(place.range()));
  }
}
