package main

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/datadir"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

// commitIndex returns the index that the member applies without hearing from a leader.
func commitIndex(dir string) uint64 {
	return raiseCommit(dir, func(uint64, []*raftpb.Entry) uint64 { return 0 })
}

// commitLog marks the whole log as committed, for disaster recovery. A follower learns of a commit
// after the client does, so the end of its log can hold acknowledged writes.
func commitLog(dir string) uint64 {
	return raiseCommit(dir, func(self uint64, entries []*raftpb.Entry) (index uint64) {
		for _, entry := range entries {
			if removedBy(entry) == self {
				break
			}
			index = entry.GetIndex()
		}
		return index
	})
}

// finishRemoval completes an interrupted change from two voters to one. The removed voter stops as
// soon as it learns of the commit; if this one missed the commit, it would wait for that vote for
// ever. Committing alone is safe: with two voters, nothing commits that is not in this log.
func finishRemoval(dir string) {
	voters, applied := readVoters(dir)
	if len(voters) != 2 {
		return
	}
	raiseCommit(dir, func(self uint64, entries []*raftpb.Entry) uint64 {
		next := slices.IndexFunc(entries, func(entry *raftpb.Entry) bool {
			return entry.GetIndex() > applied && entry.GetType() != raftpb.EntryNormal
		})
		if next < 0 || entries[0].GetIndex() > applied+1 || !voters[self] {
			return 0
		}
		if removed := removedBy(entries[next]); removed == self || !voters[removed] {
			return 0
		}
		return entries[next].GetIndex()
	})
}

func readVoters(dir string) (voters map[uint64]bool, applied uint64) {
	db := backend.NewDefaultBackend(zap.NewNop(), datadir.ToBackendFileName(dir))
	defer db.Close()
	applied, _ = schema.ReadConsistentIndex(db.ReadTx())
	members, _ := schema.NewMembershipBackend(zap.NewNop(), db).MustReadMembersFromBackend()
	voters = map[uint64]bool{}
	for id, member := range members {
		if !member.IsLearner {
			voters[uint64(id)] = true
		}
	}
	return voters, applied
}

// removedBy returns the id of the member that an entry removes, or 0.
func removedBy(entry *raftpb.Entry) uint64 {
	var change raftpb.ConfChange
	if entry.GetType() == raftpb.EntryConfChange {
		check(proto.Unmarshal(entry.Data, &change))
	}
	if change.GetType() != raftpb.ConfChangeRemoveNode {
		return 0
	}
	return change.GetNodeId()
}

// raiseCommit sets the commit index of a stopped member to what choose returns, if that is higher.
// It returns the commit index, or 0 if the last snapshot leaves nothing to apply.
func raiseCommit(dir string, choose func(self uint64, entries []*raftpb.Entry) uint64) uint64 {
	logger, path := zap.NewNop(), datadir.ToWALDir(dir)
	wal.Repair(logger, path) // cuts off a torn last write, as etcd does when it starts
	snapshots, err := wal.ValidSnapshotEntries(logger, path)
	check(err)
	snapshot := snapshots[len(snapshots)-1]
	file, err := wal.Open(logger, path, snapshot)
	check(err)
	header, state, entries, err := file.ReadAll()
	check(err)
	var metadata pb.Metadata
	check(proto.Unmarshal(header, &metadata))
	if index := choose(metadata.GetNodeID(), entries); index > state.GetCommit() {
		state.Commit = &index
		check(file.Save(state, nil))
	}
	check(file.Close())
	if state.GetCommit() <= snapshot.GetIndex() {
		return 0
	}
	return state.GetCommit()
}
