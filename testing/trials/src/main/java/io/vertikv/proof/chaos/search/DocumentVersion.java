package io.vertikv.proof.chaos.search;

import io.vertikv.proof.search.SearchWire;
import java.util.Arrays;
import java.util.List;

/** What one write leaves of a document. The contents follow from the two numbers. */
final class DocumentVersion {
  static final int DIMENSIONS = 8;
  static final List<String> TAGS = List.of("red", "green", "blue", "black", "white", "yellow", "grey");
  static final List<String> WORDS = List.of("falcon", "walnut", "copper", "island", "violin", "garden", "pepper",
      "tunnel");

  private final int document;
  private final int version;
  private final boolean exists;
  private final float[] vector;

  private DocumentVersion(int document, int version, boolean exists) {
    this.document = document;
    this.version = version;
    this.exists = exists;
    vector = SearchWire.randomVector((long) document << Integer.SIZE | version, DIMENSIONS);
  }

  static DocumentVersion written(int document, int version) {
    return new DocumentVersion(document, version, true);
  }

  /** The deletion keeps the contents, so that a query can look for what is gone. */
  DocumentVersion deleted() {
    return new DocumentVersion(document, version, false);
  }

  int document() {
    return document;
  }

  int version() {
    return version;
  }

  boolean exists() {
    return exists;
  }

  String tag() {
    return TAGS.get((document + version) % TAGS.size());
  }

  String word() {
    return WORDS.get((document + version) % WORDS.size());
  }

  String blob() {
    return SearchWire.blob(vector);
  }

  String jsonVector() {
    return Arrays.toString(vector);
  }

  /** One minus the cosine. */
  double distanceTo(DocumentVersion other) {
    return 1 - dot(vector, other.vector) / Math.sqrt(dot(vector, vector) * dot(other.vector, other.vector));
  }

  private static double dot(float[] left, float[] right) {
    double sum = 0;
    for (int i = 0; i < DIMENSIONS; i++) sum += (double) left[i] * right[i];
    return sum;
  }

  @Override
  public String toString() {
    return exists ? "version " + version : "deleted";
  }
}
