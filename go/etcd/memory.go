package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// Go lets garbage grow as large as the live heap. etcd's index holds every key, so with a large
// database that would take hundreds of megabytes. Above this size, garbage gets a shrinking share.
const garbageBytes = 32 << 20

const minGarbagePercent = 20

func init() {
	limitGarbage(struct{}{})
}

// limitGarbage sets the collector's target, and runs again after the next collection.
func limitGarbage(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := 100 * garbageBytes / max(live[0].Value.Uint64(), garbageBytes)
	debug.SetGCPercent(int(max(percent, minGarbagePercent)))
	runtime.AddCleanup(new(*byte), limitGarbage, struct{}{})
}
