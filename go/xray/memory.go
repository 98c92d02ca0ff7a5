package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"time"
)

// docs/shared-resources.md has the measurements behind these figures.
const (
	// What the core needs without connections.
	baseBytes = 24 << 20
	// What an idle Reality connection takes, with room for the garbage collector.
	slotBytes = 96 << 10
	// A handshake has the client's socket, both ends of the relay, and the masquerade site's socket.
	slotDescriptors = 5
	minSlots        = 256

	// A lack of memory ends no connection of a client that has at most this many.
	sparedSlots = 16
	memoryCheck = 250 * time.Millisecond
)

// setMemory sets the bytes that the core may use, and with them the number of its connections.
func (g *guard) setMemory(bytes int64) {
	var files syscall.Rlimit
	slots := (bytes - baseBytes) / slotBytes
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files) == nil {
		slots = min(slots, int64(files.Cur/slotDescriptors))
	}
	g.slots.resize(int(max(slots, minSlots)))
	debug.SetMemoryLimit(bytes)
	if g.memory.Swap(bytes) == 0 {
		go g.watchMemory()
	}
}

// watchMemory covers the connections that take far more than a slot. Xray buffers half a megabyte
// for each stream of a client that does not read.
func (g *guard) watchMemory() {
	for range time.Tick(memoryCheck) {
		for g.lacksMemory() && g.stillLacksMemory() && g.slots.shed(sparedSlots) {
			time.Sleep(memoryCheck / 5) // for those connections to end
		}
	}
}

// stillLacksMemory collects twice, because Xray's pools keep unused buffers through one collection.
func (g *guard) stillLacksMemory() bool {
	runtime.GC()
	runtime.GC()
	return g.lacksMemory()
}

func (g *guard) lacksMemory() bool {
	used := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(used)
	return int64(used[0].Value.Uint64()+used[1].Value.Uint64()) > g.memory.Load()/10*9
}
