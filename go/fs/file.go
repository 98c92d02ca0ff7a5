package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

const maxFileBytes = 1 << 20

// version is an immutable committed state of a file. Readers share it.
type version struct {
	entry entry
	data  []byte
}

// draft is the buffer that this mount's writers of a file share. It is saved whole, and only if
// the cluster still has the content that it started from.
type draft struct {
	base    entry // has no digest if the file is new
	changed attributes
	data    []byte
	dirty   bool
	failure syscall.Errno // once set, the draft is never saved
	writers int
	// exclusive means that its creator must fail if another node creates the file too.
	exclusive bool
	// truncated is the base's content if the draft has discarded all of it, and otherwise nil.
	truncated []byte
}

// onlyCreates returns whether saving the draft only has to make the file exist.
func (d *draft) onlyCreates() bool {
	return d.base.Digest == "" && len(d.data) == 0 && !d.exclusive
}

// saved records that the cluster has the draft's content.
func (d *draft) saved() {
	d.base = d.entry()
	d.base.Digest = fmt.Sprintf("%x", sha256.Sum256(d.data))
	d.dirty, d.changed, d.truncated = false, attributes{}, nil
}

func (d *draft) entry() entry {
	e := d.base
	e.SizeBytes, e.Attributes = len(d.data), e.Attributes.with(d.changed)
	return e
}

// resize marks the draft as modified. An oversized file is discarded rather than cut off.
func (d *draft) resize(size uint64) syscall.Errno {
	if size > maxFileBytes {
		d.failure = syscall.EFBIG
	}
	if d.failure == 0 {
		if size == 0 && !d.dirty {
			d.truncated = append([]byte{}, d.data...)
		}
		d.data = append(d.data, make([]byte, max(0, int(size)-len(d.data)))...)[:size]
		d.dirty, d.changed.ModifiedAt = true, time.Now().UTC()
	}
	return d.failure
}

// fileNode is a regular file.
type fileNode struct {
	node
	mu      sync.Mutex // guards the fields below, and all of the file's drafts and handles
	draft   *draft
	latest  *version
	handles int
	// unsaved describes a draft with changes, so that stat need not wait while it is saved.
	unsaved atomic.Pointer[entry]
	// reported is what stat returned last. Programs trust its size when they begin to read.
	reported atomic.Pointer[entry]
}

var _ interface {
	fs.NodeGetattrer
	fs.NodeSetattrer
	fs.NodeOpener
} = (*fileNode)(nil)

func (f *fileNode) lock() (unlock func()) {
	f.mu.Lock()
	return func() {
		f.publish()
		f.mu.Unlock()
	}
}

func (f *fileNode) publish() {
	if d := f.draft; d != nil && d.dirty && d.failure == 0 {
		f.unsaved.Store(new(d.entry()))
	} else {
		f.unsaved.Store(nil)
	}
}

func (f *fileNode) isNew() bool {
	e := f.unsaved.Load()
	return e != nil && e.Digest == ""
}

// load updates latest from the node's copy.
func (f *fileNode) load() syscall.Errno {
	if f.latest != nil {
		rep, errno := f.query("stat")
		if errno != 0 {
			return errno
		}
		if rep.Entry.Digest == f.latest.entry.Digest {
			f.latest = &version{rep.Entry, f.latest.data}
			return 0
		}
	}
	rep, errno := f.query("read")
	if errno == 0 {
		f.latest = &version{rep.Entry, rep.content}
	}
	return errno
}

func (f *fileNode) save(d *draft, user string) syscall.Errno {
	at, linked := f.location()
	if d.failure != 0 || !d.dirty || !linked {
		return d.failure
	}
	if d.onlyCreates() {
		d.failure = f.append(d, user, []byte{})
		return d.failure
	}
	put := change{Action: "put", Path: at, Content: d.data, ExpectedDigest: &d.base.Digest,
		attributes: d.changed}
	d.failure = f.agent.commit(user, put)
	if d.failure == syscall.ESTALE && f.hasOnlyGrown(at, d) {
		put.ExpectedDigest = nil
		d.failure = f.agent.commit(user, put)
	}
	switch d.failure {
	case 0:
		d.saved()
		f.reported.Store(nil)
	case syscall.EEXIST:
		d.failure = syscall.ESTALE
	}
	return d.failure
}

// hasOnlyGrown returns whether others have only appended to content that the draft has discarded.
// The draft then replaces those appends too, as if they had come before it.
func (f *fileNode) hasOnlyGrown(at string, d *draft) bool {
	return d.truncated != nil && f.agent.prepareWrite(at) == 0 && f.load() == 0 &&
		bytes.HasPrefix(f.latest.data, d.truncated)
}

// append has the master add data to the current content, and makes the result the draft's base.
// The draft must have no content to save.
func (f *fileNode) append(d *draft, user string, data []byte) syscall.Errno {
	at, _ := f.location()
	ifNew := d.entry().Attributes
	ifNew.ModifiedAt = time.Time{}
	if len(data) == 0 {
		ifNew.ModifiedAt = d.changed.ModifiedAt // touch and cp -p set it before they close
	}
	errno := f.agent.commit(user, change{Action: "append", Path: at, Content: data,
		attributes: ifNew})
	if errno != 0 {
		return errno
	}
	d.saved()
	f.reported.Store(nil)
	if f.load() == 0 {
		d.base, d.data = f.latest.entry, append([]byte{}, f.latest.data...)
	}
	return 0
}

func (f *fileNode) Getattr(_ context.Context, fh fs.FileHandle, out *fuse.AttrOut) syscall.Errno {
	if e := f.unsaved.Load(); e != nil {
		e.fill(&out.Attr)
		return 0
	}
	rep, errno := f.query("stat")
	if errno == 0 {
		rep.Entry.fill(&out.Attr)
		f.reported.Store(&rep.Entry)
	} else if h, open := fh.(*handle); open && errno == syscall.ENOENT {
		defer f.lock()()
		h.entry().fill(&out.Attr)
		out.Nlink, errno = 0, 0
	}
	return errno
}

func (f *fileNode) Setattr(ctx context.Context, fh fs.FileHandle, in *fuse.SetAttrIn,
	out *fuse.AttrOut) syscall.Errno {
	a, errno := requested(in)
	if errno != 0 {
		return errno
	}
	if size, ok := in.GetSize(); ok {
		errno = f.truncate(ctx, fh, size)
	} else {
		errno = f.setAttributes(ctx, a)
	}
	if errno != 0 {
		return errno
	}
	return f.Getattr(ctx, fh, out)
}

func (f *fileNode) setAttributes(ctx context.Context, a attributes) syscall.Errno {
	defer f.lock()()
	if f.unsaved.Load() != nil {
		f.draft.changed = f.draft.changed.with(a)
		return 0
	}
	errno := f.update(ctx, a)
	if errno == 0 && f.draft != nil {
		f.draft.base.Attributes = f.draft.base.Attributes.with(a)
	}
	return errno
}

func (f *fileNode) truncate(ctx context.Context, fh fs.FileHandle, size uint64) syscall.Errno {
	if h, open := fh.(*handle); open && h.draft != nil {
		defer f.lock()()
		return h.draft.resize(size)
	}
	fh, _, errno := f.Open(ctx, syscall.O_WRONLY)
	if errno != 0 {
		return errno
	}
	h := fh.(*handle)
	defer h.Release(ctx)
	if errno := f.truncate(ctx, h, size); errno != 0 {
		return errno
	}
	return h.Fsync(ctx, 0)
}

// Open bypasses the page cache, in which pages of different versions could mix.
func (f *fileNode) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	writing := flags&syscall.O_ACCMODE != syscall.O_RDONLY
	if at, linked := f.location(); writing && linked {
		if errno := f.agent.prepareWrite(at); errno != 0 {
			return nil, 0, errno
		}
	}
	defer f.lock()()
	if at, _ := f.location(); writing {
		recentReads.forget(caller(ctx).Pid, at)
	}
	if f.isNew() {
		f.latest = &version{entry: f.draft.base}
	} else if errno := f.load(); errno == syscall.ENOENT {
		return nil, 0, syscall.ESTALE // it was just replaced; the kernel looks it up again
	} else if errno != 0 {
		return nil, 0, errno
	}
	if !writing {
		f.handles++
		reader := &handle{file: f, version: f.latest, opener: caller(ctx).Pid}
		return reader, fuse.FOPEN_DIRECT_IO | fuse.FOPEN_NOFLUSH, 0
	}
	if d := f.draft; d == nil || d.failure != 0 || d.base.Digest != f.latest.entry.Digest {
		f.draft = &draft{base: f.latest.entry, data: append([]byte{}, f.latest.data...)}
	}
	if flags&syscall.O_TRUNC != 0 {
		f.draft.resize(0)
	}
	h := f.newWriter(ctx)
	h.appends = flags&syscall.O_APPEND != 0
	return h, fuse.FOPEN_DIRECT_IO, 0
}

func (f *fileNode) newWriter(ctx context.Context) *handle {
	f.handles++
	f.draft.writers++
	return &handle{file: f, draft: f.draft, user: author(ctx), opener: caller(ctx).Pid}
}

// handle is an open file. A writer has a draft, and a reader has a version.
type handle struct {
	file    *fileNode
	version *version
	started bool // whether it has read before
	draft   *draft
	appends bool
	user    string
	opener  uint32
}

var _ interface {
	fs.FileReader
	fs.FileWriter
	fs.FileFlusher
	fs.FileFsyncer
	fs.FileReleaser
} = (*handle)(nil)

func (h *handle) entry() entry {
	if h.draft != nil {
		return h.draft.entry()
	}
	return h.version.entry
}

func (h *handle) Read(_ context.Context, dest []byte, off int64) (fuse.ReadResult, syscall.Errno) {
	defer h.file.lock()()
	var data []byte
	if h.draft != nil {
		data = h.draft.data
	} else if errno := h.follow(off); errno != 0 {
		return nil, errno
	} else {
		data = h.version.data
		at, _ := h.file.location()
		recentReads.add(h.opener, at, h.version.entry.Digest)
	}
	count := copy(dest, data[min(off, int64(len(data))):])
	return fuse.ReadResultData(dest[:count]), 0
}

// follow moves a reader to newer content if that cannot mix versions: when it starts from the
// beginning, or when it is at the end and the file has only grown, as tail -f expects.
func (h *handle) follow(off int64) syscall.Errno {
	f, first := h.file, !h.started
	h.started = true
	atEnd := off >= int64(len(h.version.data))
	if off != 0 && !atEnd && !first {
		return 0
	}
	if e := f.unsaved.Load(); e != nil {
		if !bytes.Equal(f.latest.data, f.draft.data) {
			f.latest = &version{entry{Attributes: e.Attributes}, bytes.Clone(f.draft.data)}
		}
	} else if e := f.reported.Load(); first && !atEnd && e != nil &&
		e.Digest == h.version.entry.Digest {
		return 0
	} else if errno := f.load(); errno != 0 && errno != syscall.ENOENT {
		return errno
	}
	if off == 0 || first || bytes.HasPrefix(f.latest.data, h.version.data) {
		h.version = f.latest
	}
	return 0
}

// Write saves an append before it returns, because shells ignore errors from close.
func (h *handle) Write(_ context.Context, data []byte, off int64) (uint32, syscall.Errno) {
	f, d := h.file, h.draft
	defer f.lock()()
	_, linked := f.location()
	if h.appends && linked && d.failure == 0 && (!d.dirty || d.onlyCreates()) {
		return uint32(len(data)), f.append(d, h.user, data)
	}
	start, size := uint64(off), uint64(len(d.data))
	if h.appends {
		start = size
	}
	if errno := d.resize(max(size, start+uint64(len(data)))); errno != 0 {
		return 0, errno
	}
	copy(d.data[start:], data)
	if h.appends {
		return uint32(len(data)), f.save(d, h.user)
	}
	return uint32(len(data)), 0
}

// Flush runs at every close of a descriptor. For "command > file", a shell opens the file,
// duplicates the descriptor and closes the original. That must not publish an empty file.
func (h *handle) Flush(ctx context.Context) syscall.Errno {
	if e := h.file.unsaved.Load(); e != nil && e.SizeBytes == 0 && h.heldByOpener() {
		return 0
	}
	return h.Fsync(ctx, 0)
}

func (h *handle) heldByOpener() bool {
	at, _ := h.file.location()
	descriptors, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", h.opener))
	for _, descriptor := range descriptors {
		if target, _ := os.Readlink(descriptor); target == filepath.Join(mountPoint, at) {
			return true
		}
	}
	return false
}

func (h *handle) Fsync(context.Context, uint32) syscall.Errno {
	if h.draft == nil {
		return 0
	}
	defer h.file.lock()()
	return h.file.save(h.draft, h.user)
}

// Release runs some time after the last close, when the draft may belong to a new writer.
func (h *handle) Release(context.Context) (errno syscall.Errno) {
	f := h.file
	defer f.lock()()
	if f.handles--; f.handles == 0 {
		f.latest = nil
	}
	if d := h.draft; d != nil {
		if d.writers--; d.writers == 0 {
			errno = f.save(d, h.user)
			if f.draft == d {
				f.draft = nil
			}
		}
	}
	return errno
}
