package main

import (
	"maps"
	"sync"
	"time"
)

const (
	readLifetime = 30 * time.Second
	maxReads     = 4096
)

// readLog remembers which version of a file a process has just read. A process that then renames
// another file over it, as sed -i does, must not replace a change that it has not seen.
type readLog struct {
	mu    sync.Mutex
	reads map[readKey]recentRead
}

type (
	readKey struct {
		pid  uint32
		path string
	}
	recentRead struct {
		digest string
		at     time.Time
	}
)

var recentReads = readLog{reads: map[readKey]recentRead{}}

func (r recentRead) expired() bool { return time.Since(r.at) > readLifetime }

// add records a read. The digest is empty for unsaved content, and the pid is 0 for a process in
// another namespace.
func (l *readLog) add(pid uint32, path, digest string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.reads, readKey{pid, path})
	if len(l.reads) >= maxReads {
		maps.DeleteFunc(l.reads, func(_ readKey, r recentRead) bool { return r.expired() })
	}
	if pid != 0 && digest != "" && len(l.reads) < maxReads {
		l.reads[readKey{pid, path}] = recentRead{digest, time.Now()}
	}
}

// forget drops a read, because the process has changed the file itself.
func (l *readLog) forget(pid uint32, path string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.reads, readKey{pid, path})
}

// digest returns the digest that a process has read; nil if there is none.
func (l *readLog) digest(pid uint32, path string) *string {
	l.mu.Lock()
	defer l.mu.Unlock()
	r, known := l.reads[readKey{pid, path}]
	if !known || r.expired() {
		return nil
	}
	return &r.digest
}
