package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/api/v3/version"
)

// limitVersion makes this member report the minor version that Covey's feature level allows.
//
// etcd raises the version of its cluster and of its files as soon as all members report a newer
// one, and an older etcd cannot open those files. Reporting the older version keeps the cluster in
// the state of a rolling upgrade, in which any member can go back (decision 107).
//
// The version is kept in the data directory, and never falls. New data gets this program's version,
// unless another one is asked for.
func limitVersion(dataDir, asked string) {
	file := filepath.Join(dataDir, "covey-version")
	saved, err := os.ReadFile(file)
	if !errors.Is(err, os.ErrNotExist) {
		check(err)
	}
	own := minorOf(version.Version)
	minor := max(minorOf(string(saved)), minorOf(asked))
	if minor == 0 {
		minor = own
	}
	if minor > own {
		log.Fatalf("fatal: the data needs etcd 3.%d. Install a newer version of Covey.", minor)
	}
	if minor != minorOf(string(saved)) {
		writeDurably(file, fmt.Sprintf("3.%d\n", minor))
	}
	if minor < own {
		version.Version = fmt.Sprintf("3.%d.0", minor)
	}
}

// minorOf returns 7 for "3.7" or "3.7.4", and 0 for a text that is no version.
func minorOf(text string) (minor int) {
	fmt.Sscanf(text, "3.%d", &minor)
	return minor
}

func writeDurably(file, text string) {
	check(os.MkdirAll(filepath.Dir(file), 0o700))
	check(os.WriteFile(file+".new", []byte(text), 0o600))
	syncPath(file + ".new")
	check(os.Rename(file+".new", file))
	syncPath(filepath.Dir(file))
}

func syncPath(path string) {
	file, err := os.Open(path)
	check(err)
	check(errors.Join(file.Sync(), file.Close()))
}
