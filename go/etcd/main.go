// Command covey-etcd runs one unmodified etcd member through etcd's embed package, as k3s does.
// docs/decisions/0024-the-database-is-etcd.md says why Covey does not use etcd's own main program.
//
// It listens on two Unix sockets in its working directory, "client" and "peer", and dials another
// member at the socket that has this member's name. Covey carries those connections over TLS.
package main

import (
	"flag"
	"fmt"
	"log"
	"net/url"
	"os"
	"strings"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/version"
	"go.etcd.io/etcd/etcdutl/v3/snapshot"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/datadir"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
)

var (
	name     = flag.String("name", "", "the node id of this member")
	dataDir  = flag.String("data-dir", "", "etcd's data directory")
	join     = flag.String("join", "", "first start: all members of the cluster to join")
	token    = flag.String("token", "", "first start: makes the id of a new cluster unique")
	election = flag.Uint("election-timeout", 2000, "in milliseconds")
	from     = flag.String("from", "", "restore: the data directory to read")
	bump     = flag.Uint64("bump-revision", 0, "restore: what to add to the revision")
	actAs    = flag.String("act-as", "", "the minor version of etcd that the cluster may use")
)

func main() {
	flag.Parse()
	log.SetFlags(0)
	// etcd allocates two segments in advance; its 64 MB each are much for a small server.
	wal.SegmentSizeBytes = 8 << 20
	switch flag.Arg(0) {
	case "serve":
		limitVersion(*dataDir, *actAs)
		if wal.Exist(datadir.ToWALDir(*dataDir)) {
			finishRemoval(*dataDir)
			trimDatabase(datadir.ToBackendFileName(*dataDir))
		}
		serve(config())
	case "commit-index":
		fmt.Println(commitIndex(*dataDir))
	case "commit-log":
		fmt.Println(commitLog(*dataDir))
	case "restore":
		restore()
	case "version":
		fmt.Println(version.Version)
	default:
		log.Fatal("usage: covey-etcd [flags] serve|commit-index|commit-log|restore|version")
	}
}

func config() *embed.Config {
	c := embed.NewConfig()
	c.Name, c.Dir = *name, *dataDir
	c.ListenClientUrls, c.AdvertiseClientUrls = nil, nil
	c.ListenPeerUrls = []url.URL{{Scheme: "unix", Host: "peer"}}
	c.AdvertisePeerUrls = []url.URL{*peerURL(*name)}
	c.InitialCluster, c.InitialClusterToken = initialCluster(*name), *token
	if *join != "" {
		c.InitialCluster = initialCluster(*join)
	}
	// A member whose files have vanished must fail, not begin an empty cluster.
	if *token == "" {
		c.ClusterState = embed.ClusterStateFlagExisting
	}
	c.ElectionMs, c.TickMs = *election, *election/10
	// Covey checks membership changes itself; etcd's check refuses all of them for 5 s after each.
	c.StrictReconfigCheck = false
	// Covey's own limits are lower than these, so that it is Covey that refuses.
	c.MaxLearners, c.MaxTxnOps, c.MaxRequestBytes, c.QuotaBackendBytes = 16, 8192, 3<<20, 8<<30
	// etcd holds this many log entries in memory.
	c.SnapshotCount, c.SnapshotCatchUpEntries = 2000, 2000
	c.BootstrapDefragThresholdMegabytes = 128
	c.LogLevel, c.LogFormat = "warn", "console"
	return c
}

func peerURL(member string) *url.URL {
	return &url.URL{Scheme: "unix", Host: member + ":1"}
}

func initialCluster(members string) string {
	var entries []string
	for member := range strings.SplitSeq(members, ",") {
		entries = append(entries, member+"="+peerURL(member).String())
	}
	return strings.Join(entries, ",")
}

// trimDatabase cuts the file to its used size, which is also what a snapshot holds. It grows 16 MiB
// ahead of need, and etcd would read all of those zeros into memory when it starts.
func trimDatabase(path string) {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	check(err)
	check(db.View(func(tx *bbolt.Tx) error { return os.Truncate(path, tx.Size()) }))
	check(db.Close())
}

// restore is "etcdutl snapshot restore" for a cluster of one member.
func restore() {
	check(snapshot.NewV3(zap.NewNop()).Restore(snapshot.RestoreConfig{
		SnapshotPath:        datadir.ToBackendFileName(*from),
		SkipHashCheck:       true,
		Name:                *name,
		OutputDataDir:       *dataDir,
		PeerURLs:            []string{peerURL(*name).String()},
		InitialCluster:      initialCluster(*name),
		InitialClusterToken: *token,
		RevisionBump:        *bump,
		MarkCompacted:       true,
	}))
}

func check(err error) {
	if err != nil {
		log.Fatal("fatal: ", err)
	}
}
