package io.vertikv.proof.sim.kernel;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A rare state that a search must meet, or its seeds say nothing about that state. A probe is met when the trace gets a note with its label.
 * The idea is that of FoundationDB's code probes.
 */
public enum Probe {
  CRASH_WHILE_RESTORING("crashes while it restores a snapshot of region"),
  CRASH_WHILE_MERGING("crashes during the merge of region"),
  CRASH_IN_JOINT_MEMBERSHIP("crashes with a joint membership in region"),
  CRASH_DURING_TRANSFER("crashes while it hands over region"),
  CRASH_OF_ONLY_VOTER("crashes as the only voter, with learners, of region"),
  CRASH_OF_REMOVED_LEADER("crashes while it leads without a vote in region"),
  ELECTION_WHILE_MERGING("is elected during the merge of region"),
  ELECTION_IN_JOINT_MEMBERSHIP("is elected with a joint membership in region"),
  ELECTION_WITHOUT_VOTE("is elected without a vote of its own in region"),
  SNAPSHOT_WHILE_MERGING("restores a snapshot from during the merge of region"),
  SNAPSHOT_IN_JOINT_MEMBERSHIP("restores a snapshot with a joint membership in region"),

  SNAPSHOT_AFTER_MERGE("gets a snapshot from after a merge"),
  PARTIAL_SNAPSHOT_COMPLETED("has completed a partial snapshot"),
  SNAPSHOT_LOST("has lost a snapshot"),
  SPLIT_UNKNOWN("does not know whether it has split"),
  MERGE_CANCELLED("asks CANCEL of a merge and hears Cancelled"),
  MERGE_CANCEL_UNKNOWN("asks CANCEL of a merge and hears Unknown"),
  MERGE_COMMIT_UNKNOWN("asks COMMIT of a merge and hears Unknown"),

  JOINT_PART_IN_DOUBT("applies a part in doubt in region"),
  JOINT_COMMIT_GIVEN_UP("gives up a joint commit in region"),
  JOINT_COMMIT_CRASH("crashes during a joint commit"),
  JOINT_COMMIT_RESIGNATION("resigns during a joint commit in region"),
  JOINT_COMMIT_SILENCE("loses the messages of a joint commit in region"),
  UNRECORDED_CHANGES("has lost unrecorded changes"),
  LONG_DESCRIPTION("postpones an entry with long changes in region"),

  NO_ROOM_TO_START("finds no room to start"),
  HANGING_DISK_EXIT("exits because its disk hangs"),
  OLDER_COPY_REFUSED("refuses the older copy of its folder"),
  WIPED_STORE_REPLACED("is ready in place of"),
  CHANGED_ROW_QUARANTINED("quarantines its replica of"),
  LOWERING_UNDONE("lowers the replicas again"),
  LEADERS_SPREAD_BY_OVERLOAD("has spread the leaders of an overloaded store"),
  LEADERS_GATHERED("has gathered all leaders and placement"),

  SWITCHOVER("the sites have switched over"),
  MAJORITY_LOST("the primary loses its majority"),
  FOLDERS_PUT_BACK_UNSEEN("the primary's folders are put back unseen"),
  STANDBY_STOPPED("the standby has stopped and kept its data"),
  FULL_BACKUP_AFTER_LOSS("a backup is a full one after a loss"),
  WRITE_REFUSED_BY_RESTORE("a restore refuses a client's write"),

  SQL_DEADLOCK("SQL has failed with DEADLOCK_DETECTED"),
  SQL_COMMIT_UNKNOWN("SQL has failed with STATEMENT_COMPLETION_UNKNOWN"),
  TIKV_DEADLOCK("TiKV client is told of a deadlock"),
  TIKV_ASYNC_COMMIT_DECIDED_BY_OTHER("TiKV client decides another client's async commit"),
  TIKV_SNAPSHOT_HELD("TiKV client holds a snapshot beyond the life time");

  private final String label;

  Probe(String label) { this.label = label; }

  public String label() { return label; }

  /** @param happened how often the traces had each note */
  public static List<Probe> unmet(Map<String, Long> happened) {
    return Arrays.stream(values()).filter(probe -> !happened.containsKey(probe.label)).toList();
  }
}
