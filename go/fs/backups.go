package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	// A program has this long to start the new file.
	replaceTimeout  = 10 * time.Second
	replacePoll     = 50 * time.Millisecond
	maxReplacements = 64
)

var backupSuffix = regexp.MustCompile(`^(.*~|\.(bak|backup|old|orig))$`)

// replacement is a file that a program has renamed to a backup, usually to write it anew, as vi,
// Emacs and sed -i.bak do. This mount shows the path as missing. The cluster keeps the file until
// the new content replaces it in one change, or until it is clear that none follows.
type replacement struct {
	digest, user string
	mu           sync.Mutex // held while a change to the path is committed
	ended        bool
	refused      bool // the new content was not saved, so the old file stays
}

// replacements holds this mount's replacements by path.
var replacements sync.Map

func isReplaced(path string) bool {
	_, found := replacements.Load(path)
	return found
}

// isBackup returns whether a rename looks like the first step of saving a file.
func isBackup(pid uint32, rename change) bool {
	suffix, extends := strings.CutPrefix(rename.Target, rename.Path)
	count := 0
	for range replacements.Range {
		count++
	}
	return extends && !strings.Contains(suffix, "/") && count < maxReplacements &&
		(backupSuffix.MatchString(suffix) || recentReads.digest(pid, rename.Path) != nil)
}

// renameToBackup commits the backup as a copy, and postpones the deletion of the original.
func (d *dirNode) renameToBackup(ctx context.Context, name string, rename change) syscall.Errno {
	if errno := d.agent.prepareWrite(rename.Path); errno != 0 {
		return errno
	}
	old, errno := d.agent.query("read", rename.Path)
	if errno != 0 {
		return errno
	}
	user, pid := author(ctx), caller(ctx).Pid
	errno = d.agent.commit(user, change{Action: "put", Path: rename.Target, Content: old.content,
		ExpectedDigest: rename.ExpectedDigest, attributes: old.Entry.Attributes})
	if errno == syscall.ENOSPC {
		return d.agent.commit(user, rename) // that needs no space
	} else if errno != 0 {
		return errno
	}
	r := &replacement{digest: old.Entry.Digest, user: user}
	replacements.Store(rename.Path, r)
	go func() {
		deadline := time.Now().Add(replaceTimeout)
		for current, _ := replacements.Load(rename.Path); current == r; {
			time.Sleep(replacePoll)
			file := d.file(name)
			if (file == nil || !file.isNew()) && (hasExited(pid) || time.Now().After(deadline)) {
				d.agent.endReplacement(rename.Path, r)
			}
			current, _ = replacements.Load(rename.Path)
		}
	}()
	return 0
}

// hasExited returns false for the pid 0, which stands for a process in another namespace.
func hasExited(pid uint32) bool {
	_, err := os.Stat(fmt.Sprintf("/proc/%d", pid))
	return pid != 0 && err != nil
}

// endReplacement completes the rename. If that fails, the file keeps both names.
func (c *client) endReplacement(path string, r *replacement) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.ended && !r.refused {
		c.commitNow(r.user, change{Action: "delete", Path: path, ExpectedDigest: &r.digest})
	}
	r.ended = true
	replacements.CompareAndDelete(path, r)
}

// commit returns once a majority of the masters has the change. A new file at a replaced path
// takes the place of the old one. Any other change there, or to a directory above it, ends the
// replacement first.
func (c *client) commit(user string, ch change) syscall.Errno {
	created := ch.Target
	if ch.Action == "put" || ch.Action == "append" {
		created = ch.Path
	}
	for path, r := range replacements.Range {
		below := path.(string) + "/"
		if path != created && (strings.HasPrefix(below, ch.Path+"/") ||
			ch.Target != "" && strings.HasPrefix(below, ch.Target+"/")) {
			c.endReplacement(path.(string), r.(*replacement))
		}
	}
	found, _ := replacements.Load(created)
	r, replaces := found.(*replacement)
	if replaces {
		r.mu.Lock()
		defer r.mu.Unlock()
	}
	if !replaces || r.ended {
		return c.commitNow(user, ch)
	}
	if ch.Action == "append" {
		ch.Action = "put"
	}
	ch.ExpectedDigest = &r.digest
	errno := c.commitNow(user, ch)
	if r.ended, r.refused = errno == 0, errno != 0; r.ended {
		replacements.CompareAndDelete(created, r)
	}
	return errno
}
