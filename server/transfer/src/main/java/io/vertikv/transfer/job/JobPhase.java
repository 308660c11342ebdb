package io.vertikv.transfer.job;

/**
 * A step of a job in which all nodes move data.
 *
 * @param name     under which the journal has its results
 * @param activity for people
 * @param greeting what each node must do before it gets a unit: it shows that the node sees the target
 */
record JobPhase(String name, String activity, UnitTask greeting, UnitTask task, WorkDivision division) {
  /** True if an attempt that has not ended could spoil the work of its repetition. Attempts of a backup write files of their own. */
  boolean writesToCluster() {
    return task instanceof UnitTask.ReadFiles files && files.use() == UnitTask.FileUse.LOAD;
  }
}
