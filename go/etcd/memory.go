package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
)

// Go lets garbage grow as large as the live heap. etcd's index holds every key, so with a large
// database that would take hundreds of megabytes. Above this size, garbage gets a shrinking share.
var garbageBytes = min(max(machineBytes()/32, 32<<20), 128<<20)

// With a small heap, Go's 100 % would spend a third of etcd's processor time on collections.
const minGarbagePercent, maxGarbagePercent = 20, 200

func init() {
	limitGarbage(struct{}{})
}

// limitGarbage sets the collector's target, and runs again after the next collection.
func limitGarbage(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := 100 * garbageBytes / max(live[0].Value.Uint64(), 1)
	debug.SetGCPercent(int(min(max(percent, minGarbagePercent), maxGarbagePercent)))
	runtime.AddCleanup(new(*byte), limitGarbage, struct{}{})
}

// machineBytes returns the size of the machine's memory, or 0 if that is unknown.
func machineBytes() uint64 {
	var info syscall.Sysinfo_t
	if syscall.Sysinfo(&info) != nil {
		return 0
	}
	return info.Totalram * uint64(info.Unit)
}
